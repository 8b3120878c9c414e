/**
 * The deterministic simulator: real Raft nodes in one thread, on virtual time, with a faulty network and disk, all
 * derived from one seed. Reused by the controller and whole-cluster simulations.
 */
@NullMarked
package io.odradek.raft.sim;

import org.jspecify.annotations.NullMarked;
