/**
 * The server-side assignors of consumer groups: pure functions of the members and the topics. A moved partition pauses
 * its consumer, so {@link UniformAssignor} moves as few as it can. Read it first, then its two builders.
 */
@NullMarked
package io.odradek.broker.coordinator.group.consumer.assignor;

import org.jspecify.annotations.NullMarked;
