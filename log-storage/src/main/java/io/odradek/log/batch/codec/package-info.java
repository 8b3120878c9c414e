/** Adapts the checksum and compression libraries for {@code io.odradek.log.batch}. Internal: not part of the library's API. */
@NullMarked
package io.odradek.log.batch.codec;

import org.jspecify.annotations.NullMarked;
