/** Tiered storage in a simulation run: its settings, the store's faults, its clients and its invariants. */
@NullMarked
package io.odradek.sim.tier;

import org.jspecify.annotations.NullMarked;
