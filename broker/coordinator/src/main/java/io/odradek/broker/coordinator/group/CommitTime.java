package io.odradek.broker.coordinator.group;

/**
 * When a group last committed an offset of a partition, even if the offset did not change.
 *
 * @param atMs wall-clock time
 */
public record CommitTime(String groupId, String topic, int partition, long atMs) {}
