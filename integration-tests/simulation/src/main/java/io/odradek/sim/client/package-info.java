/**
 * Simulated clients. They send encoded Kafka protocol frames, follow the rules of real clients, and record every
 * response in the {@link io.odradek.sim.client.ClientHistory}.
 */
@NullMarked
package io.odradek.sim.client;

import org.jspecify.annotations.NullMarked;
