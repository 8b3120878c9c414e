package io.odradek.broker.backup;

import io.odradek.broker.coordinator.group.GroupCoordinator;
import io.odradek.broker.coordinator.runtime.HostedCoordinators;
import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.schemas.store.TopicSchemaLog;
import java.util.function.Supplier;

/** The parts of one broker whose state a backup samples. */
public record BackupSources(
        ReplicaManager replicas,
        HostedCoordinators<TransactionCoordinator> transactions,
        HostedCoordinators<GroupCoordinator> groups,
        HostedCoordinators<ShareCoordinator> shares,
        Supplier<TopicSchemaLog> schemaLog) {}
