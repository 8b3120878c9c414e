package io.odradek.broker.fetch;

import io.odradek.wire.api.ErrorCode;
import java.util.UUID;

/** A partition that a client named, as the metadata knows it. */
record ResolvedPartition(UUID topicId, int shard, ErrorCode error) {}
