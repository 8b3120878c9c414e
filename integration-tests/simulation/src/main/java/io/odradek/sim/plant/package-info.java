/** Bugs that can be planted in every node, to verify that the simulation detects them. */
@NullMarked
package io.odradek.sim.plant;

import org.jspecify.annotations.NullMarked;
