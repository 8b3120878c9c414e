/** Compiles the regular expressions that clients and administrators send, at a bounded cost. */
@NullMarked
package io.odradek.broker.regex;

import org.jspecify.annotations.NullMarked;
