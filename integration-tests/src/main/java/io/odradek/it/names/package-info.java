/** A DNS resolver for nodes under test, with configurable delays and results. */
@NullMarked
package io.odradek.it.names;

import org.jspecify.annotations.NullMarked;
