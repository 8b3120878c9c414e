/**
 * Whatever bytes come, a parser answers with a value or with an exception that it documents, soon and
 * without much memory. {@link io.odradek.fuzz.FuzzedParsers} lists them all; a parser that its package keeps to
 * itself has its entry in a package of the same name here.
 */
@NullMarked
package io.odradek.fuzz;

import org.jspecify.annotations.NullMarked;
