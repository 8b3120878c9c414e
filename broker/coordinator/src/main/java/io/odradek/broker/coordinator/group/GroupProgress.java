package io.odradek.broker.coordinator.group;

import java.util.Map;

/**
 * A group's member count and committed offsets, for lag metrics.
 *
 * @param committed the next offset to read, by topic and partition
 */
public record GroupProgress(String groupId, int members, Map<String, Map<Integer, Long>> committed) {}
