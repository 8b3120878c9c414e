/**
 * The facts that {@code kafka-explain.sh} collected about a cluster, and those it could not collect. Immutable records,
 * without diagnosis logic or I/O. {@link ClusterFacts} holds them all.
 */
@NullMarked
package io.odradek.tools.explain.facts;

import org.jspecify.annotations.NullMarked;
