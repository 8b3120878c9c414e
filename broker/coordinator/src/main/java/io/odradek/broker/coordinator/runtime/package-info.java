/**
 * The runtime that all coordinators share. A coordinator is a pure state machine over the records of one partition. The
 * runtime loads it when this broker becomes the partition's leader, appends its records, holds its responses until they
 * are committed, and unloads it when leadership moves.
 *
 * <p>The runtime does not interpret the records.
 */
@NullMarked
package io.odradek.broker.coordinator.runtime;

import org.jspecify.annotations.NullMarked;
