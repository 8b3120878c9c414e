/**
 * Deterministic cluster simulation: the real broker, controller, raft and log-storage code runs in one thread on
 * virtual time, with simulated clients and injected faults, all derived from one seed.
 * {@link io.odradek.sim.Simulation} is one run.
 */
@NullMarked
package io.odradek.sim;

import org.jspecify.annotations.NullMarked;
