package io.odradek.log.partition;

/** The result of a ListOffsets lookup. The timestamp is -1 if none applies, and the leader epoch is -1 if unknown. */
public record TimestampedOffset(long offset, long timestamp, int leaderEpoch) {}
