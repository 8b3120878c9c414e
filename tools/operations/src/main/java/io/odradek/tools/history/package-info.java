/**
 * Queries the nodes' event histories, merges them, and prints the result for {@code kafka-explain.sh --history}. A node
 * knows only the times at which it ran, so {@link GapFinder} says what may be missing. Begin with
 * {@link HistoryClient}.
 */
@NullMarked
package io.odradek.tools.history;

import org.jspecify.annotations.NullMarked;
