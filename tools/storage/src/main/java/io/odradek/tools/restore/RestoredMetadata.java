package io.odradek.tools.restore;

import com.google.protobuf.ByteString;
import io.odradek.log.dir.InitialUsers;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.RemoteLogRestore;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.control.metadata.BrokerRegistrationRecord;
import io.odradek.wire.control.metadata.ClusterRecord;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.FeatureRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.TextEntry;
import io.odradek.wire.control.metadatalog.TieringEntry;
import io.odradek.wire.control.tiering.PurgeTaskRecord;
import io.odradek.wire.control.tiering.RemoteLogHeadRecord;
import io.odradek.wire.offline.OfflineController;
import io.odradek.wire.offline.OfflineQuorum;
import io.odradek.wire.offline.RecoveryGeneration;
import io.odradek.wire.upgrade.RetiredFeatures;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramMechanism;

/**
 * Builds the first snapshot of the new cluster's metadata log. All brokers start fenced, and every replica is an eligible
 * leader (KIP-966), so the nodes can be started in any order. Used once.
 */
final class RestoredMetadata {

    private static final String KRAFT_VERSION = "kraft.version";
    private static final long UNKNOWN_END = -1;
    private static final int FIRST_TERM = 1;

    private final RestorePlan plan;
    private final OfflineController.Replay metadata;

    RestoredMetadata(RestorePlan plan, OfflineController controller) {
        this.plan = plan;
        this.metadata = controller.replay();
    }

    /** @param manifests those of the restored logs, in the order of the backup's */
    OfflineQuorum.Snapshot build(List<MetadataRecord> secrets, List<ManifestRef> manifests) {
        addCluster();
        plan.cluster().brokers().forEach(this::addBroker);
        plan.topics().values().forEach(this::addTopic);
        Stream.concat(plan.backup().index().getRecordsList().stream(), secrets.stream())
                .filter(this::isSetting)
                .forEach(metadata::accept);
        plan.options().users().forEach(this::addUser);
        addTiering(manifests);
        return new OfflineQuorum.Snapshot(
                RecoveryGeneration.historyId(plan.generation(), plan.fingerprint()),
                offset(),
                FIRST_TERM,
                plan.identity().voters(plan.cluster()),
                metadata.snapshot());
    }

    private long offset() {
        return RecoveryGeneration.firstOffset(plan.generation());
    }

    private void addCluster() {
        metadata.accept(MetadataRecord.newBuilder()
                .setCluster(
                        ClusterRecord.newBuilder().setClusterId(plan.options().clusterId()))
                .build());
        // The previous release would ignore the gap in offsets, so it must not start on this metadata.
        RetiredFeatures.finalized(plan.backup().index().getRecordsList()).forEach(metadata::accept);
        metadata.accept(MetadataRecord.newBuilder()
                .setFeature(FeatureRecord.newBuilder()
                        .setName(KRAFT_VERSION)
                        .setLevel(plan.cluster().voters().isEmpty() ? 0 : 1))
                .build());
        metadata.accept(MetadataRecordFactory.nextProducerId(plan.nextProducerId()));
    }

    /** Without listeners, like an imported broker's, so that the controller rejects a broker that was not restored alike. */
    private void addBroker(int id) {
        metadata.accept(MetadataRecord.newBuilder()
                .setBrokerRegistration(BrokerRegistrationRecord.newBuilder()
                        .setBrokerId(id)
                        .setFenced(true)
                        .addLogDirs(MetadataRecordFactory.id(plan.identity().anchorId(id))))
                .build());
    }

    private void addTopic(RestorePlan.Topic topic) {
        Uuid id = MetadataRecordFactory.id(topic.id());
        metadata.accept(MetadataRecordFactory.topic(topic.name(), id));
        for (int index = 0; index < topic.replicas().size(); index++) {
            List<Integer> replicas = topic.replicas().get(index);
            metadata.accept(MetadataRecord.newBuilder()
                    .setPartition(PartitionRecord.newBuilder()
                            .setTopicId(id)
                            .setPartition(index)
                            .addAllReplicas(replicas)
                            .addAllEligibleLeaderReplicas(replicas)
                            .addAllLastKnownElr(replicas)
                            .setLeader(-1)
                            .setLeaderEpoch(plan.leaderEpoch()))
                    .build());
        }
    }

    private boolean isSetting(MetadataRecord record) {
        return MetadataRecordFactory.isSetting(record) && !isOfOldBroker(record.getConfig(), plan.cluster());
    }

    /** Whether the config belongs to a broker id that is gone, to the old disks, or to an old reassignment. */
    static boolean isOfOldBroker(ConfigRecord config, TargetCluster cluster) {
        return config.getResourceType() == MetadataRecordFactory.BROKER
                ? config.getResourceName().matches("\\d{1,9}")
                        && (config.getKey().equals("cordoned.log.dirs")
                                || !cluster.brokers().contains(Integer.valueOf(config.getResourceName())))
                : config.getKey().endsWith(".replication.throttled.replicas")
                        && !config.getValue().strip().equals("*");
    }

    private void addUser(InitialUsers.User user) {
        Base64.Decoder base64 = Base64.getDecoder();
        metadata.accept(MetadataRecord.newBuilder()
                .setScram(ScramRecord.newBuilder()
                        .setUser(user.name())
                        .setMechanism(ScramMechanism.fromMechanismName(user.mechanism())
                                .type())
                        .setIterations(user.iterations())
                        .setSalt(ByteString.copyFrom(base64.decode(user.salt())))
                        .setStoredKey(ByteString.copyFrom(base64.decode(user.storedKey())))
                        .setServerKey(ByteString.copyFrom(base64.decode(user.serverKey()))))
                .build());
    }

    private void addTiering(List<ManifestRef> manifests) {
        add(TieringEntry.newBuilder().setStoreId(TextEntry.newBuilder().setValue(plan.fingerprint())));
        for (int i = 0; i < manifests.size(); i++) {
            VerifiedBackup.Log log = plan.backup().logs().get(i);
            RemoteLogHeadRecord head = log.partition().getHead().toBuilder()
                    .setDirectory(plan.directory(log))
                    .setGeneration(RemoteLogRestore.GENERATION)
                    .setManifest(ByteString.copyFrom(manifests.get(i).toBytes()))
                    .setUntieredEnd(UNKNOWN_END)
                    .clearRepairedGeneration()
                    .clearInheritedDirectories()
                    .addAllInheritedDirectories(SourceHandover.inherited(log, plan.options()))
                    .build();
            add(TieringEntry.newBuilder()
                    .setHead(TieringEntry.Head.newBuilder()
                            .setTopicId(log.partition().getTopicId())
                            .setPartition(log.partition().getPartition())
                            .setValue(head)));
        }
        PurgeTaskRecord task = PurgeTaskRecord.newBuilder()
                .setCreatedMs(plan.backup().index().getTimeMs())
                .setMetadataOffset(offset())
                .build();
        plan.purged()
                .forEach(directory -> add(TieringEntry.newBuilder()
                        .setPurge(TieringEntry.Purge.newBuilder()
                                .setDirectory(directory)
                                .setValue(task))));
    }

    private void add(TieringEntry.Builder entry) {
        metadata.accept(MetadataRecordFactory.tiering(entry));
    }
}
