/**
 * Loads the schema modules from {@code libs/schemas}, and starts and stops them with the broker. A node that uses no
 * schema pays nothing for them. Read {@link SchemaModules}, then {@link SchemaInstance} and {@link SchemaClassLoader}.
 */
@NullMarked
package io.odradek.broker.schemas.runtime;

import org.jspecify.annotations.NullMarked;
