/** The server-side assignors of consumer groups: pure functions of the members and the topics. */
@NullMarked
package io.odradek.broker.coordinator.group.consumer.assignor;

import org.jspecify.annotations.NullMarked;
