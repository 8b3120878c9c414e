package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.OfflineMetadataReader;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NioDisk;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.kraft.KraftLogReader;
import io.odradek.tools.transfer.kraft.KraftSnapshotWriter;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.metadata.DelegationTokenRecord;
import io.odradek.wire.control.metadatalog.DelegationTokenEntry;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.kraft.KraftAbortTransaction;
import io.odradek.wire.kraft.KraftBeginTransaction;
import io.odradek.wire.kraft.KraftConfig;
import io.odradek.wire.kraft.KraftEndTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads KRaft metadata logs in states that a test cannot make Apache Kafka produce. */
final class KraftLogTest {

    private static final KraftBeginTransaction BEGIN = new KraftBeginTransaction(null);

    private final Path directory;
    private long offset;

    KraftLogTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private ByteBuffer batch(int type, Message message) {
        ByteBuffer value =
                ByteBuffer.allocate(100).put((byte) 1).put((byte) type).put((byte) 0);
        message.write(new WireWriter(value), (short) 0);
        return new BatchBuilder()
                .baseOffset(offset++)
                .leaderEpoch(1)
                .add(0, null, value.flip())
                .build();
    }

    private ByteBuffer set(String key) {
        return batch(KraftConfig.TYPE, new KraftConfig((byte) MetadataRecordFactory.BROKER, "", key, "1"));
    }

    private List<MetadataRecord> read() throws IOException {
        return KraftLogReader.read(new NioDisk(), directory, new OfflineMetadataReader())
                .getRecordsList();
    }

    private List<String> keys(ByteBuffer... batches) throws IOException {
        try (DiskFile file = new NioDisk().open(SegmentFiles.of(directory, 0, SegmentFiles.LOG), Disk.Mode.CREATE)) {
            file.write(batches, 0);
        }
        return read().stream().map(record -> record.getConfig().getKey()).toList();
    }

    private void assertRefused(String reason, ByteBuffer... batches) {
        String message = String.valueOf(
                assertThrows(CommandException.class, () -> keys(batches)).getMessage());
        assertTrue(message.contains(reason), message);
    }

    @Test
    void onlyACompletedTransactionIsApplied() throws IOException {
        assertEquals(
                List.of("ended"),
                keys(
                        batch(KraftBeginTransaction.TYPE, BEGIN),
                        set("aborted"),
                        batch(KraftAbortTransaction.TYPE, new KraftAbortTransaction(null)),
                        batch(KraftBeginTransaction.TYPE, BEGIN),
                        set("ended"),
                        batch(KraftEndTransaction.TYPE, new KraftEndTransaction()),
                        batch(KraftBeginTransaction.TYPE, BEGIN),
                        set("open")));
    }

    @Test
    void tornWriteAtTheEndIsIgnored() throws IOException {
        assertEquals(List.of("a"), keys(set("a"), set("b").limit(65)));
    }

    @Test
    void corruptionInTheMiddleIsRefused() {
        assertRefused("corrupt at position 0", set("a").putInt(8, 1 << 30), set("b"));
    }

    @Test
    void missingSnapshotIsRefused() {
        offset = 5;
        assertRefused("offsets 0 to 4", set("a"));
    }

    @Test
    void recordOfALaterReleaseIsRefused() {
        assertRefused("unknown type 99", batch(99, BEGIN));
    }

    @Test
    void groupConfigsAndDelegationTokensRoundTrip() throws IOException {
        var token = DelegationTokenRecord.newBuilder()
                .setOwner("User:a")
                .setRequester("User:b")
                .addRenewers("User:c")
                .setIssuedMs(1)
                .setMaxMs(3)
                .setExpiryMs(2)
                .build();
        List<MetadataRecord> records = List.of(
                MetadataRecordFactory.config(32, "a/group", "consumer.session.timeout.ms", "50000"),
                MetadataRecord.newBuilder()
                        .setDelegationToken(
                                DelegationTokenEntry.newBuilder().setId("id").setValue(token))
                        .build());
        KraftSnapshotWriter.write(new NioDisk(), directory, records, null);
        assertEquals(records, read());
    }
}
