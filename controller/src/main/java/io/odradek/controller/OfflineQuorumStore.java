package io.odradek.controller;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.controller.image.secret.SecretRecords;
import io.odradek.controller.state.MetadataInvariants;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.log.io.NioDisk;
import io.odradek.raft.Entry;
import io.odradek.raft.RaftStatus;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.store.CorruptStoreException;
import io.odradek.raft.store.LogVisitor;
import io.odradek.raft.store.RaftStore;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.recovery.OmittedSecret;
import io.odradek.wire.offline.OfflineQuorum;
import io.odradek.wire.upgrade.StoredRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Creates the metadata log of a recovered quorum: the files that a follower has after it installed a snapshot. Because
 * the snapshot has the history id, and a term and offset above the old log's, no blank or old controller can win an
 * election against it. Stateless.
 */
public final class OfflineQuorumStore implements OfflineQuorum {
    private static final int NO_VOTE = -1;

    @Override
    public List<MetadataRecord> defaultFeatures() {
        return new TreeMap<>(ControllerSettings.of("", Map.of()).features())
                .entrySet().stream()
                        .map(level -> ImageRecords.feature(level.getKey(), level.getValue()))
                        .toList();
    }

    @Override
    public Optional<OmittedSecret> secret(MetadataRecord record) {
        return SecretRecords.describe(record);
    }

    @Override
    public void validate(List<MetadataRecord> records) {
        MetadataInvariants.check(ImageDelta.between(ClusterImage.EMPTY, ClusterImage.EMPTY.apply(0, 0, records)));
    }

    @Override
    public boolean isCorruption(IOException failure) {
        return failure instanceof CorruptStoreException corrupt && !corrupt.isOfNewerVersion();
    }

    @Override
    public void create(Path directory, Snapshot snapshot) throws IOException {
        List<MetadataRecord> records = new ArrayList<>(snapshot.records());
        records.add(MetadataHistory.record(snapshot.historyId()));
        byte[] state = MetadataBatch.newBuilder()
                .addAllRecords(StoredRecords.write(ClusterLevel.of(records), records))
                .build()
                .toByteArray();
        VoterSet voters = new VoterSet(snapshot.voters().stream()
                .map(voter -> new RaftStatus.Voter(voter.id(), voter.directoryId(), voter.host(), voter.port()))
                .toList());
        RaftStore store = RaftStore.open(new NioDisk(), directory, Integer.MAX_VALUE, new LogVisitor() {
            @Override
            public void begin(long baseIndex, int baseTerm) {}

            @Override
            public void entry(Entry entry) {
                throw new IllegalStateException(directory + " already holds a metadata log");
            }
        });
        try {
            store.saveVote(snapshot.term(), NO_VOTE, RaftStatus.Voter.NO_DIRECTORY);
            store.writeSnapshot(snapshot.offset(), snapshot.term(), voters, VoterSet.NONE, state, 0);
            store.resetLog(snapshot.offset(), snapshot.term());
        } finally {
            store.close();
        }
    }
}
