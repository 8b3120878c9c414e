/** Breaks a cluster of processes in known ways, and holds the answers of {@code kafka-explain.sh} against them. */
@NullMarked
package io.odradek.it.explain;

import org.jspecify.annotations.NullMarked;
