/** The clients of the mixed workload. They report requests and responses to the model, which checks them. */
@NullMarked
package io.odradek.sim.mixed.client;

import org.jspecify.annotations.NullMarked;
