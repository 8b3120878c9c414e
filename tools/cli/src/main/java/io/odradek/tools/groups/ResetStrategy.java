package io.odradek.tools.groups;

import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** The target of {@code --reset-offsets}. */
public sealed interface ResetStrategy {

    record ToEarliest() implements ResetStrategy {}

    record ToLatest() implements ResetStrategy {}

    /** The committed offset, or the end of the partition if there is none. */
    record ToCurrent() implements ResetStrategy {}

    /** The given offset, clamped to the partition's range. */
    record ToOffset(long offset) implements ResetStrategy {}

    /** The committed offset plus a positive or negative shift, clamped to the partition's range. */
    record ShiftBy(long offsets) implements ResetStrategy {}

    /** The first record at that time or later; the end of the partition if there is none. */
    record ToTime(long sinceEpochMs) implements ResetStrategy {}

    /** The offsets that a CSV file lists for this group. */
    record FromFile(Map<TopicPartition, Long> offsets) implements ResetStrategy {}
}
