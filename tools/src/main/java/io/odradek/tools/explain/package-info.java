/**
 * {@code kafka-explain.sh}: causes in sentences, and the next command. {@code Explainer} is the entrance: {@code gather}
 * asks the cluster for {@code facts}, and the pure classes whose names end in Rules turn them into findings.
 */
@NullMarked
package io.odradek.tools.explain;

import org.jspecify.annotations.NullMarked;
