/** Adds network and fsync latency to the nodes of any server. Needs Linux, root and a C compiler. */
@NullMarked
package io.odradek.benchmarks.delay;

import org.jspecify.annotations.NullMarked;
