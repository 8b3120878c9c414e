package io.odradek.broker.api.share;

import io.odradek.broker.coordinator.runtime.Access;
import io.odradek.broker.coordinator.share.ShareKey;
import io.odradek.broker.queue.Queues;
import io.odradek.wire.api.ErrorCode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Starts share groups at offset 0 in partitions that were added to their topics. Thread-safe. */
record AddedPartitions(ShareGroups groups, Queues queues) {

    /** Makes one attempt; a later heartbeat retries the partitions that fail. */
    void initialize(String groupId, List<ShareKey> keys) {
        queues.withStates((states, _) -> {
            Set<ShareKey> pending = new HashSet<>(keys);
            Set<ShareKey> initialized = new HashSet<>();
            for (ShareKey key : keys) {
                states.initializeIfAbsent(key, 0, error -> {
                    pending.remove(key);
                    if (error == ErrorCode.NONE) {
                        initialized.add(key);
                    }
                    if (pending.isEmpty() && !initialized.isEmpty()) {
                        groups.topics(
                                groupId,
                                Access.WRITE,
                                (protocol, _, out) -> protocol.initialized(groupId, initialized, out),
                                _ -> {});
                    }
                });
            }
        });
    }
}
