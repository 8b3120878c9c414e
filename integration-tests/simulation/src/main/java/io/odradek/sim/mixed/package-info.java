/** The mixed workload: all features on the same topics. This package connects its clients and its model to a simulation. */
@NullMarked
package io.odradek.sim.mixed;

import org.jspecify.annotations.NullMarked;
