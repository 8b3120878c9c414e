/**
 * Decides whether one log is a copy of another, even at different offsets. Pure: {@code RecordDigests} of both sides
 * are the input, {@code RecordAlignment} pairs equal records, {@code PartitionComparison} classifies every unpaired
 * record, and {@code OffsetTranslator} translates committed offsets.
 */
@NullMarked
package io.odradek.tools.mirror.compare;

import org.jspecify.annotations.NullMarked;
