/** Entries for parsers that this package keeps to itself; see {@link io.odradek.fuzz.FuzzedParsers}. */
@NullMarked
package io.odradek.log.batch;

import org.jspecify.annotations.NullMarked;
