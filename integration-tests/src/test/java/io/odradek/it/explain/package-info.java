/**
 * Injects known faults into a multi-process cluster, and checks the diagnoses of {@code kafka-explain.sh} against them.
 */
@NullMarked
package io.odradek.it.explain;

import org.jspecify.annotations.NullMarked;
