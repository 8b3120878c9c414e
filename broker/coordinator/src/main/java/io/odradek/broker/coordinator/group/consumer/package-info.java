/**
 * The consumer group protocol (KIP-848): the coordinator computes the assignment, and each member converges to it
 * independently. Pure; {@link io.odradek.broker.coordinator.group.consumer.ConsumerProtocol} is the entry point.
 *
 * <p>Only records change a group's durable state: a step appends them, they are replayed immediately, and the step
 * continues from the new state. Timers and indexes are rebuilt after loading.
 */
@NullMarked
package io.odradek.broker.coordinator.group.consumer;

import org.jspecify.annotations.NullMarked;
