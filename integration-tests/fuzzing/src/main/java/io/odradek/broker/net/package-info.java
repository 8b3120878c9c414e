/** Fuzzing entry points for the package-private parsers of this package; see {@link io.odradek.fuzz.FuzzedParsers}. */
@NullMarked
package io.odradek.broker.net;

import org.jspecify.annotations.NullMarked;
