/** Queries the nodes' event histories, merges them, and prints the result for {@code kafka-explain.sh --history}. */
@NullMarked
package io.odradek.tools.history;

import org.jspecify.annotations.NullMarked;
