package io.odradek.controller.state;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.config.RackKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.config.RackConfigRules;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.MetadataBatchBuilder;
import io.odradek.controller.state.topic.DeletedTopicRetention;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.upgrade.StoredRecords;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Writes a new cluster's initial batch (cluster id, feature levels, initial users) on its first leader. Imported
 * metadata goes before it, in as many batches as needed: a log without a cluster id is incomplete, and the next leader
 * writes what is missing.
 */
final class ClusterBootstrap {
    private ClusterBootstrap() {}

    static Decision<Boolean> decide(CommandContext context) {
        String logClusterId = context.image().clusterId();
        String expected = context.settings().clusterId();
        if (!logClusterId.isEmpty()) {
            if (!logClusterId.equals(expected)) {
                throw new IllegalStateException(
                        "The metadata log belongs to cluster %s, but this node was formatted for cluster %s: start it with its own metadata.log.dir."
                                .formatted(logClusterId, expected));
            }
            return Decision.reply(false);
        }
        return write(context, missingImportedRecords(context), 0);
    }

    private static List<MetadataRecord> missingImportedRecords(CommandContext context) {
        Set<MetadataRecord> written = new HashSet<>(ImageRecords.snapshot(context.image()));
        try {
            return MetadataBatch.parseFrom(context.settings().imported()).getRecordsList().stream()
                    .map(StoredRecords::read)
                    .filter(record -> !written.contains(record))
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("The imported metadata cannot be read: import this node again.", e);
        }
    }

    private static Decision<Boolean> write(CommandContext context, List<MetadataRecord> imported, int from) {
        if (from == imported.size()) {
            return writeInitialBatch(context);
        }
        MetadataBatchBuilder metadataBatchBuilder = new MetadataBatchBuilder(context);
        int next = from;
        // A batch must not end with a topic that has no partition.
        do {
            metadataBatchBuilder.add(imported.get(next++));
        } while (next < imported.size()
                && (!metadataBatchBuilder.full() || imported.get(next - 1).hasTopic()));
        int resumeAt = next;
        return Decision.partial(metadataBatchBuilder.records(), true, later -> write(later, imported, resumeAt));
    }

    private static Decision<Boolean> writeInitialBatch(CommandContext context) {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(MetadataRecords.cluster(context.settings().clusterId()));
        records.add(MetadataHistory.record(
                new UUID(context.random().nextLong(), context.random().nextLong())));
        new TreeMap<>(context.settings().features())
                .forEach((name, level) -> records.add(ImageRecords.feature(name, level)));
        // Eligible leader replicas are correct only if all brokers and controllers use the same value, so it becomes a
        // cluster-wide dynamic config.
        String minIsr = Integer.toString(context.configs().minInsyncReplicas(""));
        records.add(MetadataRecords.config(ConfigResource.brokerDefault(), ReplicationKeys.MIN_INSYNC.name(), minIsr));
        records.addAll(DeletedTopicRetention.onBootstrap(context));
        records.addAll(
                RackConfigRules.asDefaults(RackKeys.rulesIn(context.settings().staticConfigs())));
        context.settings().users().forEach((user, credential) -> records.add(AccessRecords.scram(user, credential)));
        return Decision.of(records, true);
    }
}
