/** Loads the schema modules from {@code libs/schemas}, and starts and stops them with the broker. */
@NullMarked
package io.odradek.broker.schemas.runtime;

import org.jspecify.annotations.NullMarked;
