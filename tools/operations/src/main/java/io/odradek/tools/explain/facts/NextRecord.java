package io.odradek.tools.explain.facts;

import org.apache.kafka.common.TopicPartition;

/** What the tool received when it fetched a partition from some offset, as a {@code read_committed} consumer. */
public sealed interface NextRecord {

    record Position(TopicPartition partition, long offset) {}

    /** A record in a CRC-valid batch. Its offset is beyond the position if markers or gaps come first. */
    record Intact(long offset) implements NextRecord {}

    /** Nothing to deliver: only markers, aborted records, compacted offsets, or records that are not due. */
    record None() implements NextRecord {}

    /** The leader cannot serve this offset, or served a corrupt batch. */
    record Unreadable(long offset, String reason) implements NextRecord {}
}
