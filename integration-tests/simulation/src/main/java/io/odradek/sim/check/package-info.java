/** The invariants of the cluster simulation, one class each. Checkers only observe and never change the cluster. */
@NullMarked
package io.odradek.sim.check;

import org.jspecify.annotations.NullMarked;
