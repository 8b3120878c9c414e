package io.odradek.controller.state;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.controller.image.SecurityLevel;
import io.odradek.controller.image.config.ReplicationKeys;
import io.odradek.controller.record.Records;
import io.odradek.wire.control.metadata.MetadataBatch;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The first batch of a cluster, written by its first leader. What was imported goes before it, in as many batches as it
 * takes: a log without the cluster's id is not whole yet, and whoever leads next writes what it lacks.
 */
final class Bootstrap {
    private Bootstrap() {}

    static Decision<Boolean> decide(View view) {
        String known = view.image().clusterId();
        String expected = view.settings().clusterId();
        if (!known.isEmpty()) {
            if (!known.equals(expected)) {
                throw new IllegalStateException(
                        "The metadata log belongs to cluster %s, but this node was formatted for cluster %s: start it with its own metadata.log.dir."
                                .formatted(known, expected));
            }
            return Decision.reply(false);
        }
        return write(view, lacking(view), 0);
    }

    private static List<MetadataRecord> lacking(View view) {
        Set<MetadataRecord> written = new HashSet<>(ImageRecords.snapshot(view.image()));
        try {
            return MetadataBatch.parseFrom(view.settings().imported()).getRecordsList().stream()
                    .filter(record -> !written.contains(record))
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("The imported metadata cannot be read: import this node again.", e);
        }
    }

    private static Decision<Boolean> write(View view, List<MetadataRecord> imported, int from) {
        if (from == imported.size()) {
            return begin(view);
        }
        Batch batch = new Batch(view);
        int next = from;
        // No topic may be without a partition.
        do {
            batch.add(imported.get(next++));
        } while (next < imported.size()
                && (!batch.full() || imported.get(next - 1).hasTopic()));
        int rest = next;
        return Decision.first(batch.records(), true, later -> write(later, imported, rest));
    }

    private static Decision<Boolean> begin(View view) {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(Records.cluster(view.settings().clusterId()));
        records.add(MetadataHistory.record(
                new UUID(view.random().nextLong(), view.random().nextLong())));
        Map<String, Integer> features = new TreeMap<>(view.settings().features());
        // Not a setting, so that no file, present or missing, can make a new cluster lenient.
        features.put(SecurityLevel.FEATURE, SecurityLevel.STRICT);
        features.forEach((name, level) -> records.add(ImageRecords.feature(name, level)));
        // Eligible leader replicas are only true if every broker and controller goes by the same
        // value, so it becomes the cluster's own.
        String minIsr = Integer.toString(view.configs().minInsyncReplicas(""));
        records.add(Records.config(ConfigResource.brokerDefault(), ReplicationKeys.MIN_INSYNC.name(), minIsr));
        view.settings().users().forEach((user, credential) -> records.add(AccessRecords.scram(user, credential)));
        return Decision.of(records, true);
    }
}
