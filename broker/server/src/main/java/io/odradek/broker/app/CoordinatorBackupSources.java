package io.odradek.broker.app;

import io.odradek.broker.coordinator.group.GroupCoordinator;
import io.odradek.broker.coordinator.runtime.HostedCoordinators;
import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.schemas.store.TopicSchemaLog;
import io.odradek.broker.tiering.backup.BackupSources;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Connects backups to a broker's coordinators and to {@code _schemas}. Thread-safe. */
record CoordinatorBackupSources(
        ReplicaManager replicas,
        HostedCoordinators<TransactionCoordinator> transactions,
        HostedCoordinators<GroupCoordinator> groups,
        HostedCoordinators<ShareCoordinator> shares,
        Supplier<TopicSchemaLog> schemaLog)
        implements BackupSources {
    @Override
    public CompletableFuture<Boolean> holdMarkers(PartitionKey key, int leaderEpoch, long backupId, int leaseMs) {
        return transactions.read(
                key, leaderEpoch, (state, to, now, out) -> state.holdMarkers(backupId, leaseMs, to, now, out));
    }

    @Override
    public CompletableFuture<Boolean> releaseMarkers(PartitionKey key, long backupId) {
        return transactions.read(key, 0, (state, to, _, out) -> out.reply(to, state.releaseMarkers(backupId, out)));
    }

    @Override
    public CompletableFuture<List<CoordinatorRecord>> snapshot(String topic, PartitionKey key, int leaderEpoch) {
        return topic.equals(CoordinatorTopics.GROUPS)
                ? groups.read(key, leaderEpoch, (state, to, _, out) -> out.reply(to, state.snapshot()))
                : shares.read(key, leaderEpoch, (state, to, now, out) -> out.reply(to, state.snapshot(now.wallMs())));
    }

    @Override
    public <R> CompletableFuture<R> readSchemas(Function<SchemaLog, CompletableFuture<R>> reader) {
        TopicSchemaLog log = schemaLog.get();
        CompletableFuture<R> result = reader.apply(log);
        var _ = result.whenComplete((_, _) -> log.close());
        return result;
    }
}
