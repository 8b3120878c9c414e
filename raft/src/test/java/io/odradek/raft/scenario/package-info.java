/** Scripted scenarios with a few nodes, message by message: each script's trace is compared with a golden file. */
@NullMarked
package io.odradek.raft.scenario;

import org.jspecify.annotations.NullMarked;
