/** Assembles the routes that read records. */
@NullMarked
package io.odradek.schemas.proxy.consume;

import org.jspecify.annotations.NullMarked;
