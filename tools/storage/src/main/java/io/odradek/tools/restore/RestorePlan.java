package io.odradek.tools.restore;

import io.odradek.common.id.KafkaUuid;
import io.odradek.common.id.ReservedTopics;
import io.odradek.common.id.UnusedRange;
import io.odradek.tools.recovery.plan.RecoveryCounters;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.tools.transfer.plan.RetentionDefaults;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.RecoveryGeneration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The identity and the topics of the new cluster. They follow from the bucket and the options alone, so every node
 * arrives at the same plan.
 */
final class RestorePlan {

    /**
     * A topic of the new cluster.
     *
     * @param replicas by partition
     * @param logs its remote logs, by partition; any other partition starts empty
     */
    record Topic(UUID id, String name, List<List<Integer>> replicas, Map<Integer, VerifiedBackup.Log> logs) {

        /** The offset up to which the partition's records are restored. */
        long endOffset(int partition) {
            VerifiedBackup.@Nullable Log log = logs.get(partition);
            return log == null ? 0 : log.partition().getEndOffset();
        }

        /** Where its local log starts: after the markers that abort the open transactions. */
        long localStartOffset(int partition) {
            VerifiedBackup.@Nullable Log log = logs.get(partition);
            return log == null ? 0 : endOffset(partition) + log.survey().abortedTransactions();
        }

        /** The coordinators' topics are written anew from offset 0. */
        boolean isInternal() {
            return ReservedTopics.INTERNAL.contains(name);
        }
    }

    private final VerifiedBackup backup;
    private final TargetCluster cluster;
    private final RestoredPlacement placement;
    private final RestoreOptions options;
    private final Set<String> purged;
    private final RestoredIdentity identity;
    private final RecoveryCounters counters;
    private final long firstNewOffset;
    private final Map<List<Object>, Map<String, String>> configs = new HashMap<>();
    private final Map<UUID, Topic> topics = new LinkedHashMap<>();

    /**
     * @param purged the source's directories that the new cluster is to delete, sorted
     * @param bucket the clusters whose values the new one must not give out again
     */
    RestorePlan(
            VerifiedBackup backup,
            TargetCluster cluster,
            RestoredPlacement placement,
            RestoreOptions options,
            Set<String> purged,
            BucketGenerations bucket) {
        this.backup = backup;
        this.cluster = cluster;
        this.placement = placement;
        this.options = options;
        this.purged = purged;
        // It appears in the bucket, so it must not depend on a password.
        List<Object> inputs = List.of(
                options.clusterId(),
                backup.index().getRoot(),
                backup.index().getId(),
                cluster,
                placement.racks(),
                options.users().stream()
                        .map(user -> user.mechanism() + user.name())
                        .sorted()
                        .toList(),
                List.of(options.withoutSecrets(), options.copy(), options.takeOver()),
                purged);
        String text = inputs.toString();
        IntFunction<RestoredIdentity> identities = generation -> new RestoredIdentity(
                options.clusterId(),
                HexFormat.of()
                        .toHexDigits(
                                MetadataRecordFactory.derived(text + generation).getLeastSignificantBits()));
        int surviving = RecoveryGeneration.ofOffset(backup.index().getMetadataOffset());
        int generation = bucket.choose(
                surviving, candidate -> identities.apply(candidate).root());
        this.identity = identities.apply(generation);
        this.counters = RecoveryCounters.above(backup.index().getRecordsList(), surviving, generation);
        this.firstNewOffset = UnusedRange.start(
                backup.highestEndOffset(), RecoveryGeneration.RECORD_OFFSETS_PER_GENERATION, surviving, generation);
        planTopics();
    }

    private void planTopics() {
        for (MetadataRecord record : backup.index().getRecordsList()) {
            if (record.hasTopic()) {
                UUID id = MetadataRecordFactory.id(record.getTopic().getTopicId());
                topics.put(id, new Topic(id, record.getTopic().getName(), new ArrayList<>(), new TreeMap<>()));
            } else if (record.hasConfig()) {
                ConfigRecord config = record.getConfig();
                configs.computeIfAbsent(
                                List.of(config.getResourceType(), config.getResourceName()), _ -> new HashMap<>())
                        .put(config.getKey(), config.getValue());
            }
        }
        int placed = 0;
        for (MetadataRecord record : backup.index().getRecordsList()) {
            if (record.hasPartition()) {
                PartitionRecord partition = record.getPartition();
                existing(MetadataRecordFactory.id(partition.getTopicId()))
                        .replicas
                        .add(placement.assign(partition, placed++));
            }
        }
        backup.logs()
                .forEach(log -> existing(log.topicId()).logs.put(log.partition().getPartition(), log));
    }

    RestoredPlacement placement() {
        return placement;
    }

    private Topic existing(UUID id) {
        return Objects.requireNonNull(topics.get(id));
    }

    VerifiedBackup backup() {
        return backup;
    }

    TargetCluster cluster() {
        return cluster;
    }

    RestoreOptions options() {
        return options;
    }

    Set<String> purged() {
        return purged;
    }

    /** By id, in the order of their names. */
    Map<UUID, Topic> topics() {
        return topics;
    }

    RestoredIdentity identity() {
        return identity;
    }

    String fingerprint() {
        return identity.fingerprint();
    }

    /** Above all epochs of the source. */
    int leaderEpoch() {
        return counters.leaderEpoch();
    }

    long nextProducerId() {
        return counters.nextProducerId();
    }

    /** The offset of every partition's first new record. The source may have given out those below after its backup. */
    long firstNewOffset() {
        return firstNewOffset;
    }

    /** The dynamic configs of a topic or broker in the backup. */
    Map<String, String> configs(int resourceType, String name) {
        return configs.getOrDefault(List.of(resourceType, name), Map.of());
    }

    /** The applications' compacted topics that come back empty. */
    List<String> lostState(TargetNode broker) {
        String byDefault = new RetentionDefaults(List.of(
                        backup.index().getRetentionDefaultsMap(),
                        configs(MetadataRecordFactory.BROKER, ""),
                        broker.properties()))
                .value(RetentionDefaults.CLEANUP_POLICY);
        return topics.values().stream()
                .filter(topic -> topic.logs.isEmpty() && !ReservedTopics.isOfCluster(topic.name))
                .map(Topic::name)
                .filter(name -> configs(MetadataRecordFactory.TOPIC, name)
                        .getOrDefault("cleanup.policy", byDefault)
                        .contains("compact"))
                .toList();
    }

    /** A restore counts as a quorum recovery, so that the new cluster's metadata offsets are above the source's. */
    int generation() {
        return counters.generation();
    }

    String root() {
        return identity.root();
    }

    String directory(VerifiedBackup.Log log) {
        return root() + "topics/" + KafkaUuid.print(log.topicId()) + "/"
                + log.partition().getPartition() + "-" + leaderEpoch() + "/";
    }
}
