package io.odradek.broker.api.share;

import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.share.SharePartitionManager;
import io.odradek.wire.api.ErrorCode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Initializes a share group's start offset to 0 in partitions that were added to its subscribed topics. Thread-safe.
 */
record AddedPartitionInitializer(ShareGroupHandlers groups, SharePartitionManager sharePartitions) {

    /** Makes one attempt; a later heartbeat retries the partitions that fail. */
    void initialize(String groupId, List<SharePartitionKey> keys) {
        sharePartitions.withStateClient((states, _) -> {
            Set<SharePartitionKey> pending = new HashSet<>(keys);
            Set<SharePartitionKey> initialized = new HashSet<>();
            for (SharePartitionKey key : keys) {
                states.initializeIfAbsent(key, 0, error -> {
                    pending.remove(key);
                    if (error == ErrorCode.NONE) {
                        initialized.add(key);
                    }
                    if (pending.isEmpty() && !initialized.isEmpty()) {
                        groups.topics(
                                groupId,
                                CoordinatorAccess.WRITE,
                                (protocol, _, out) -> protocol.initialized(groupId, initialized, out),
                                _ -> {});
                    }
                });
            }
        });
    }
}
