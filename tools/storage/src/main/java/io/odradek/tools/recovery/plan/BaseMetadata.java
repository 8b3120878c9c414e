package io.odradek.tools.recovery.plan;

import io.odradek.wire.control.metadata.BrokerRegistrationRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The newest metadata that survived, which a recovery corrects by what the brokers' directories hold.
 *
 * @param description its source, for the report
 * @param historyId empty if no metadata survived
 * @param voters those of a dynamic quorum, if a controller's log survived
 * @param formerTopics every topic that this or an older source of the same history has
 */
record BaseMetadata(
        String description,
        String historyId,
        long offset,
        Freshness freshness,
        List<Integer> voters,
        Set<Uuid> formerTopics,
        List<MetadataRecord> records) {

    static final BaseMetadata NONE = new BaseMetadata(
            "rebuilt from the partition directories", "", -1, Freshness.UNKNOWN, List.of(), Set.of(), List.of());

    /** How much may have been committed after this metadata. */
    enum Freshness {
        /** Nothing: a majority of the voters' logs survived. */
        COMPLETE,
        /** At most what a broker had not written to its copy yet. */
        RECENT,
        /** As {@link #RECENT}, unless the brokers with copies had stopped while the others went on. */
        UNCONFIRMED,
        UNKNOWN
    }

    record Topic(String name, List<PartitionRecord> partitions) {}

    boolean exists() {
        return !historyId.isEmpty();
    }

    boolean isCurrent() {
        return freshness != Freshness.UNKNOWN;
    }

    /** Whether the cluster cannot have gone on after this metadata. */
    boolean isConfirmed() {
        return isCurrent() && freshness != Freshness.UNCONFIRMED;
    }

    /** Builds a new map. */
    Map<Uuid, Topic> topics() {
        Map<Uuid, Topic> topics = new LinkedHashMap<>();
        for (MetadataRecord record : records) {
            if (record.hasTopic()) {
                topics.put(
                        record.getTopic().getTopicId(),
                        new Topic(record.getTopic().getName(), new ArrayList<>()));
            } else if (record.hasPartition()) {
                Objects.requireNonNull(topics.get(record.getPartition().getTopicId()))
                        .partitions()
                        .add(record.getPartition());
            }
        }
        return topics;
    }

    /** Builds a new map, sorted by broker id. */
    Map<Integer, BrokerRegistrationRecord> brokers() {
        return brokersIn(records);
    }

    static Map<Integer, BrokerRegistrationRecord> brokersIn(List<MetadataRecord> records) {
        Map<Integer, BrokerRegistrationRecord> brokers = new TreeMap<>();
        records.stream()
                .filter(MetadataRecord::hasBrokerRegistration)
                .map(MetadataRecord::getBrokerRegistration)
                .forEach(broker -> brokers.put(broker.getBrokerId(), broker));
        return brokers;
    }
}
