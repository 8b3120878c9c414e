/** Tests of the coordinator runtime with a state machine of counters. */
@NullMarked
package io.odradek.broker.coordinator.runtime;

import org.jspecify.annotations.NullMarked;
