package io.odradek.broker.fetch;

import io.odradek.wire.api.ErrorCode;
import java.util.UUID;

/** The result of looking up a fetched partition in the metadata: its topic id and owning event loop, or an error. */
record ResolvedPartition(UUID topicId, int shard, ErrorCode error) {}
