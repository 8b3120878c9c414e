/**
 * Fuzz tests. For any input, a parser must return a value or throw a documented exception, within its time and memory
 * limits. {@link io.odradek.fuzz.FuzzedParsers} lists all parsers; a package-private one has its entry point in a
 * package of the same name in this module.
 */
@NullMarked
package io.odradek.fuzz;

import org.jspecify.annotations.NullMarked;
