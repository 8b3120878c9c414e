/** A client of a schema registry's REST API, for the console and the command-line tools. */
@NullMarked
package io.odradek.schemas.client;

import org.jspecify.annotations.NullMarked;
