/**
 * {@code kafka-explain.sh}: diagnoses a cluster and suggests the next command. {@code Explainer} is the entry point:
 * {@code gather} collects {@code facts} from the cluster, and the pure classes whose names end in Rules turn them into
 * findings.
 */
@NullMarked
package io.odradek.tools.explain;

import org.jspecify.annotations.NullMarked;
