package io.odradek.controller;

import io.odradek.config.BrokerKeys;
import io.odradek.config.ClientMetricsKeys;
import io.odradek.config.PerGroupKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ResourceKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.log.io.NioDisk;
import io.odradek.raft.Entry;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.quorum.VoterSetFormat;
import io.odradek.raft.store.LogVisitor;
import io.odradek.raft.store.RaftStore;
import io.odradek.wire.control.inventory.StoredMetadata;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.OfflineController;
import io.odradek.wire.upgrade.StoredRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and validates metadata offline for the import and export tools, with the same code as a running controller.
 * Stateless.
 */
public final class OfflineMetadataReader implements OfflineController {

    private static final int READ_BYTES = 1 << 20;

    @Override
    public Replay replay() {
        return replay(new ImageBuilder(ClusterImage.EMPTY));
    }

    private static Replay replay(ImageBuilder builder) {
        return new Replay() {
            @Override
            public void accept(MetadataRecord record) {
                builder.replay(record);
            }

            @Override
            public List<MetadataRecord> snapshot() {
                // The new cluster gets its own metadata history id.
                return ImageRecords.snapshot(builder.build(0, 0)).stream()
                        .filter(record -> !record.hasHistoryId())
                        .toList();
            }
        };
    }

    @Override
    public StoredMetadata read(Path directory) throws IOException {
        StoredMetadata.Builder stored = StoredMetadata.newBuilder();
        RaftStore store = RaftStore.open(new NioDisk(), directory, Integer.MAX_VALUE, new LogVisitor() {
            @Override
            public void begin(long baseIndex, int baseTerm) {
                stored.setEndOffset(baseIndex + 1).setEpoch(baseTerm);
            }

            @Override
            public void entry(Entry entry) {
                begin(entry.index(), entry.term());
            }
        });
        try {
            ImageBuilder builder = new ImageBuilder(ClusterImage.EMPTY);
            Replay replay = replay(builder);
            VoterSet voters = store.recoveredVoters();
            if (store.snapshotIndex() > 0) {
                replay(store.readSnapshot(), builder);
            }
            long next = store.snapshotIndex() + 1;
            while (next < stored.getEndOffset()) {
                List<Entry> entries = store.read(next, stored.getEndOffset() - 1, READ_BYTES);
                for (Entry entry : entries) {
                    switch (entry.kind()) {
                        case COMMAND -> replay(entry.payload(), builder);
                        case VOTERS -> voters = VoterSetFormat.decode(entry.payload());
                        case NO_OP -> {}
                    }
                }
                next = entries.getLast().index() + 1;
            }
            voters.forEach(voter -> stored.addVoters(voter.id()));
            return stored.addAllRecords(replay.snapshot())
                    .setHistoryId(MetadataHistory.of(builder.build(0, 0)))
                    .build();
        } finally {
            store.close();
        }
    }

    private static void replay(byte[] batch, ImageBuilder builder) throws IOException {
        builder.replay(StoredRecords.read(MetadataBatch.parseFrom(batch).getRecordsList()));
    }

    @Override
    public Optional<String> objection(ConfigRecord setting) {
        ConfigResource resource = ConfigResource.of(setting).orElseThrow();
        return switch (resource.type()) {
            case TOPIC -> objection(setting, TopicKeys.all());
            case GROUP -> objection(setting, PerGroupKeys.all());
            case CLIENT_METRICS -> objection(setting, ClientMetricsKeys.all());
            case BROKER -> brokerConfigProblem(setting);
        };
    }

    @Override
    public boolean isOwnSetting(String key) {
        Stream<ConfigKey<?>> ofResources = Stream.of(TopicKeys.all(), PerGroupKeys.all(), ClientMetricsKeys.all())
                .flatMap(keys -> Stream.ofNullable(keys.get(key)))
                .map(ResourceKey::key);
        return Stream.concat(ofResources, Stream.ofNullable(BrokerKeys.all().get(key)))
                .anyMatch(found ->
                        found.is(ConfigKey.Trait.ODRADEK_ONLY) || found.doc().startsWith("Odradek's own"));
    }

    private static Optional<String> objection(ConfigRecord setting, Map<String, ResourceKey<?>> keys) {
        ResourceKey<?> key = keys.get(setting.getKey());
        return key == null
                ? Optional.of("Odradek has no such config")
                : key.key().problem(setting.getValue());
    }

    private static Optional<String> brokerConfigProblem(ConfigRecord setting) {
        ConfigKey<?> key = BrokerKeys.find(setting.getKey());
        if (key == null || key.readOnly()) {
            return Optional.of("it is not a dynamic config in Odradek; set it in server.properties");
        }
        if (key.name().equals(ReplicationKeys.MIN_INSYNC.name())
                && !setting.getResourceName().isEmpty()) {
            return Optional.of("it must be the same on all brokers");
        }
        return key.problem(setting.getValue());
    }
}
