package io.odradek.it.history;

/**
 * One observation of a record at an offset: an acknowledgement, a poll or the final read.
 *
 * @param by a description of how it was observed
 * @param offset -1 if no offset was reported
 */
public record Observation(String by, long value, Partition partition, long offset, long atNanos) {}
