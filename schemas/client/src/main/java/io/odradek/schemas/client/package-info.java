/**
 * A client of a schema registry's REST API, for the console and the command-line tools. It caches only the schemas that
 * records name. Read {@link RestSchemaClient}, then {@link RegistryHttp}.
 */
@NullMarked
package io.odradek.schemas.client;

import org.jspecify.annotations.NullMarked;
