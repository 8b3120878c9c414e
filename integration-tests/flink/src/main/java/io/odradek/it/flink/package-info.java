/** A Flink job that tests move from one cluster to another. */
@NullMarked
package io.odradek.it.flink;

import org.jspecify.annotations.NullMarked;
