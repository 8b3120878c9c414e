/** The clients that load the cluster during a chaos run, and the history that they record. */
@NullMarked
package io.odradek.it.chaos.workload;

import org.jspecify.annotations.NullMarked;
