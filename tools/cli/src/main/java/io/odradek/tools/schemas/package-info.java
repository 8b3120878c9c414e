/**
 * Connects the console commands and the web console to a schema registry: Confluent's client properties, and the class
 * loader of the client in {@code libs/schemas}. Begin with {@link RegistryProperties}.
 */
@NullMarked
package io.odradek.tools.schemas;

import org.jspecify.annotations.NullMarked;
