/**
 * The simulated network between hosts: streams with TCP's guarantees. Raft messages use {@code raft.sim.SimNetwork}
 * instead, which also loses, duplicates and reorders them.
 */
@NullMarked
package io.odradek.sim.net;

import org.jspecify.annotations.NullMarked;
