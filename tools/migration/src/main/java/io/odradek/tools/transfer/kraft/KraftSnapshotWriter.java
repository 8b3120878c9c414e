package io.odradek.tools.transfer.kraft;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.dir.InitialVoters;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.message.KRaftVersionRecord;
import io.odradek.wire.message.SnapshotFooterRecord;
import io.odradek.wire.message.SnapshotHeaderRecord;
import io.odradek.wire.message.VotersRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Writes the KRaft snapshot from which Apache Kafka's controllers start after an export; the bytes are the same on each
 * controller. Confined to one thread.
 */
public final class KraftSnapshotWriter {

    private static final short HEADER = 3;
    private static final short FOOTER = 4;
    private static final short KRAFT_VERSION = 5;
    private static final short VERSION = 0;
    private static final int EPOCH = 1;

    /** The initial voters of a dynamic quorum (KIP-853). */
    public record Voters(InitialVoters all, String listener) {}

    private final DiskFile file;
    private long offset;

    private KraftSnapshotWriter(DiskFile file) {
        this.file = file;
    }

    public static void write(Disk disk, Path directory, List<MetadataRecord> records, @Nullable Voters voters)
            throws IOException {
        disk.createDirectories(directory);
        Path path = directory.resolve(String.format(Locale.ROOT, "%020d-%010d.checkpoint", records.size(), EPOCH));
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            KraftSnapshotWriter snapshot = new KraftSnapshotWriter(file);
            snapshot.control(HEADER, new SnapshotHeaderRecord(VERSION, 0));
            if (voters != null) {
                snapshot.voters(voters);
            }
            snapshot.metadata(records);
            snapshot.control(FOOTER, new SnapshotFooterRecord(VERSION));
            file.sync();
        }
        disk.syncDirectory(directory);
    }

    private void voters(Voters voters) throws IOException {
        control(KRAFT_VERSION, new KRaftVersionRecord(VERSION, (short) 1));
        control(
                KraftLogReader.VOTERS,
                new VotersRecord(
                        VERSION,
                        voters.all.voters().stream()
                                .map(voter -> new VotersRecord.Voter(
                                        voter.id(),
                                        voter.directoryId(),
                                        List.of(new VotersRecord.Endpoint(voters.listener, voter.host(), voter.port())),
                                        new VotersRecord.KRaftVersionFeature((short) 0, (short) 1)))
                                .toList()));
    }

    private void metadata(List<MetadataRecord> records) throws IOException {
        boolean eligibleLeaders =
                records.stream().anyMatch(record -> isFeature(record, "eligible.leader.replicas.version"));
        List<MetadataRecord> ordered = records.stream()
                .filter(record -> !isFeature(record, "kraft.version"))
                .sorted(Comparator.comparing(record -> !isFeature(record, "metadata.version")))
                .toList();
        for (MetadataRecord record : ordered) {
            append(new BatchBuilder().add(0, null, KraftRecordEncoder.write(record, eligibleLeaders)));
        }
    }

    private static boolean isFeature(MetadataRecord record, String name) {
        return record.getFeature().getName().equals(name);
    }

    private void control(short type, Message message) throws IOException {
        ByteBuffer value = ByteBuffer.allocate(message.size(VERSION));
        message.write(new WireWriter(value), VERSION);
        append(new BatchBuilder()
                .control()
                .add(
                        0,
                        ByteBuffer.allocate(2 * Short.BYTES)
                                .putShort(VERSION)
                                .putShort(type)
                                .flip(),
                        value.flip()));
    }

    private void append(BatchBuilder batch) throws IOException {
        file.write(batch.baseOffset(offset++).leaderEpoch(EPOCH).build(), file.size());
    }
}
