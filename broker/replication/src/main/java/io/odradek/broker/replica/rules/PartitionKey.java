package io.odradek.broker.replica.rules;

import java.util.UUID;

/** Identifies a partition by topic id and partition index. */
public record PartitionKey(UUID topicId, int partition) {}
