/**
 * Commands for replica placement and leadership: {@code kafka-reassign-partitions}, {@code kafka-leader-election} and
 * {@code kafka-log-dirs}. Parsing and formatting are in pure classes. Read {@link ReassignPartitionsCommand}, then
 * {@link Reassigner}.
 */
@NullMarked
package io.odradek.tools.partitions;

import org.jspecify.annotations.NullMarked;
