package io.odradek.tools.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.runtime.ObjectStores;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.partition.ProducerSnapshot.Producer;
import io.odradek.log.remote.DirectSource;
import io.odradek.log.remote.EncodedObject;
import io.odradek.log.remote.KeyAllocator;
import io.odradek.log.remote.ManifestEditor;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.ObjectWriter;
import io.odradek.log.remote.RemotePartition;
import io.odradek.log.remote.RemoteProducers;
import io.odradek.tools.cli.CommandResult;
import io.odradek.wire.coordinator.ConsumerGroupMetadataKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.GroupMetadataKey;
import io.odradek.wire.coordinator.GroupMetadataValue;
import io.odradek.wire.coordinator.GroupMetadataValue.MemberMetadata;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.coordinator.ShareUpdateKey;
import io.odradek.wire.coordinator.ShareUpdateValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The expected output was recorded from Apache Kafka 4.4.0's command on the same files. */
final class DumpLogCommandTest {
    private static final String FIRST = "00000000000000000020";

    @TempDir
    private Path directory;

    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private long nextOffset = 20;

    private static ByteBuffer text(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private void add(ByteBuffer batch) {
        RecordBatchView view = new RecordBatchView().wrap(batch, 0);
        view.setBaseOffset(nextOffset);
        view.setLeaderEpoch(3);
        nextOffset = view.nextOffset();
        log.write(batch.array(), batch.arrayOffset(), batch.limit());
    }

    @BeforeEach
    void writeALog() throws IOException {
        add(new BatchBuilder()
                .add(1000, text("key one"), text("value\none"))
                .add(1001, null, text("v2"))
                .add(1002, text("k"), null)
                .build());
        add(new BatchBuilder()
                .add(
                        1003,
                        text("k"),
                        text("größe"),
                        List.of(new LogRecord.Header("h1", text("x")), new LogRecord.Header("h2", null)))
                .build());
        add(new BatchBuilder()
                .compression(Compression.GZIP)
                .add(1004, null, text("zip"))
                .add(1005, null, text("zap"))
                .build());
        add(new BatchBuilder()
                .producer(77, (short) 2, 5)
                .transactional()
                .add(1006, null, text("t"))
                .build());
        add(new TransactionMarker(true, 9).batch(77, (short) 2, 1007));
        nextOffset += 5;
        add(new BatchBuilder()
                .appendTime(5000)
                .add(1010, null, text("after a hole"))
                .build());
        Files.write(directory.resolve(FIRST + ".log"), log.toByteArray());
    }

    private CommandResult dump(String name, String... options) {
        String[] args = new String[options.length + 2];
        System.arraycopy(options, 0, args, 2, options.length);
        args[0] = "--files";
        args[1] = directory.resolve(name).toString();
        return CommandResult.run(new DumpLogCommand(), args);
    }

    /** {@code expected} on standard output, {@code findings} on standard error. */
    private void assertPrints(String expected, String findings, CommandResult result) {
        String own = directory + "/" + FIRST;
        assertEquals(expected.replace("@", own), result.out().replaceAll("crc: \\d+", "crc: C"));
        assertEquals(findings.replace("@", own), result.err());
        assertEquals(0, result.status());
    }

    @Test
    void batchesArePrintedOnePerLine() {
        CommandResult result = dump(FIRST + ".log", "--max-bytes", "285");
        assertPrints("""
                Dumping @.log
                Log starting offset: 20
                baseOffset: 20 lastOffset: 22 count: 3 baseSequence: -1 lastSequence: -1 producerId: -1 producerEpoch: -1 partitionLeaderEpoch: 3 isTransactional: false isControl: false deleteHorizonMs: OptionalLong.empty position: 0 CreateTime: 1002 size: 101 magic: 2 compresscodec: none crc: C isvalid: true
                baseOffset: 23 lastOffset: 23 count: 1 baseSequence: -1 lastSequence: -1 producerId: -1 producerEpoch: -1 partitionLeaderEpoch: 3 isTransactional: false isControl: false deleteHorizonMs: OptionalLong.empty position: 101 CreateTime: 1003 size: 85 magic: 2 compresscodec: none crc: C isvalid: true
                baseOffset: 24 lastOffset: 25 count: 2 baseSequence: -1 lastSequence: -1 producerId: -1 producerEpoch: -1 partitionLeaderEpoch: 3 isTransactional: false isControl: false deleteHorizonMs: OptionalLong.empty position: 186 CreateTime: 1005 size: 99 magic: 2 compresscodec: gzip crc: C isvalid: true
                """, "", result);
    }

    @Test
    void aRemoteObjectAndItsManifestArePrintedAndVerified() throws IOException {
        var keys = new KeyAllocator("d/", 1, 3, 0);
        EncodedObject object = new ObjectWriter(
                        new RemotePartition(new UUID(1, 2), 4), 20, ObjectWriter.Options.DEFAULT)
                .add(ByteBuffer.wrap(log.toByteArray()))
                .finish(keys, nextOffset, List.of(new EpochStart(3, 20)), List.of(), RemoteProducers.NONE, 9000);
        ManifestRef manifest;
        try (ObjectStore store = ObjectStores.open(Map.of("remote.log.storage.url", directory.toString()))) {
            manifest = new ManifestEditor(store, new DirectSource(store, Runnable::run), keys)
                    .append(ManifestRef.empty(20, -1), List.of(object.put(store).join()), 20)
                    .join();
        }
        String key = object.entry().key();

        CommandResult records = dump(key, "--print-data-log");
        assertEquals(0, records.status(), records.err());
        assertTrue(records.out().contains("partition: 4 firstOffset: 20 endOffset: 34 endEpoch: 3"), records.out());
        assertTrue(records.out().contains("payload: after a hole"), records.out());
        assertTrue(dump(manifest.key()).out().contains("object key: " + key + " firstOffset: 20"));

        byte[] bytes = Files.readAllBytes(directory.resolve(key));
        bytes[7] ^= 1; // A base offset, which the batch's own CRC does not cover.
        Files.write(directory.resolve("flipped.data"), bytes);
        Files.write(directory.resolve("short.data"), Arrays.copyOf(bytes, 100));
        Files.write(directory.resolve("other.root"), bytes);
        for (String damaged : List.of("flipped.data", "short.data", "other.root")) {
            CommandResult result = dump(damaged);
            assertEquals(1, result.status(), damaged);
            assertTrue(result.err().contains(damaged), result.err());
        }
    }

    @Test
    void recordsArePrintedBelowTheirBatch() {
        CommandResult result = dump(FIRST + ".log", "--print-data-log");
        String records = result.out()
                .lines()
                .filter(line -> !line.startsWith("baseOffset"))
                .reduce("", (all, line) -> all + line + "\n");
        assertPrints("""
                Dumping @.log
                Log starting offset: 20
                | offset: 20 CreateTime: 1000 keySize: 7 valueSize: 9 sequence: -1 headerKeys: [] key: key one payload: value
                one
                | offset: 21 CreateTime: 1001 keySize: -1 valueSize: 2 sequence: -1 headerKeys: [] payload: v2
                | offset: 22 CreateTime: 1002 keySize: 1 valueSize: -1 sequence: -1 headerKeys: [] key: k
                | offset: 23 CreateTime: 1003 keySize: 1 valueSize: 7 sequence: -1 headerKeys: [h1,h2] key: k payload: größe
                | offset: 24 CreateTime: 1004 keySize: -1 valueSize: 3 sequence: -1 headerKeys: [] payload: zip
                | offset: 25 CreateTime: 1005 keySize: -1 valueSize: 3 sequence: -1 headerKeys: [] payload: zap
                | offset: 26 CreateTime: 1006 keySize: -1 valueSize: 1 sequence: 5 headerKeys: [] payload: t
                | offset: 27 CreateTime: 1007 keySize: 4 valueSize: 6 sequence: -1 headerKeys: [] endTxnMarker: COMMIT coordinatorEpoch: 9
                | offset: 33 LogAppendTime: 5000 keySize: -1 valueSize: 12 sequence: -1 headerKeys: [] payload: after a hole
                """, """
                Non-consecutive offsets in @.log
                  27 is followed by 33
                """, new CommandResult(result.status(), records, result.err()));
    }

    @Test
    void recordMetadataCanBeSkipped() {
        String out = dump(FIRST + ".log", "--print-data-log", "--skip-record-metadata")
                .out();
        assertTrue(out.contains("\n| key: k payload: größe\n"), out);
        assertTrue(out.contains("\n| payload: t\n"), out);
    }

    private void writeIndex(int... entries) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(entries.length * 4);
        bytes.asIntBuffer().put(entries);
        Files.write(directory.resolve(FIRST + ".index"), bytes.array());
    }

    @Test
    void anIndexIsVerifiedAgainstItsLog() throws IOException {
        writeIndex(2, 0, 4, 101, 5, 186);
        String shown = "offset: 22 position: 0\noffset: 24 position: 101\noffset: 25 position: 186\n";
        String wrong = "Mismatches in :@.index\n  Index offset: 24, log offset: 23\n";
        assertPrints("Dumping @.index\n" + shown, wrong, dump(FIRST + ".index"));
        assertPrints("Dumping @.index\n", wrong, dump(FIRST + ".index", "--verify-index-only"));
        assertPrints(
                "Dumping @.index\n@.index passed sanity check.\n", "", dump(FIRST + ".index", "--index-sanity-check"));
        writeIndex(2, 0, 4, 77);
        assertTrue(dump(FIRST + ".index").err().contains("position 77"));
        writeIndex(2, 0, 1, 101);
        assertEquals(1, dump(FIRST + ".index", "--index-sanity-check").status());
    }

    @Test
    void aTimeIndexIsVerifiedAgainstItsLog() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(48);
        bytes.putLong(1002).putInt(2).putLong(1003).putInt(3).putLong(1006).putInt(5);
        Files.write(directory.resolve(FIRST + ".timeindex"), bytes.array());
        assertPrints("""
                Dumping @.timeindex
                timestamp: 1002 offset: 22
                timestamp: 1003 offset: 23
                timestamp: 1006 offset: 25
                """, """
                Found timestamp mismatch in :@.timeindex
                  Index timestamp: 1006, log timestamp: 1005
                """, dump(FIRST + ".timeindex"));
    }

    @Test
    void producersArePrintedOnePerLine() {
        assertEquals(
                "producerId: 6 producerEpoch: 1 coordinatorEpoch: -1 currentTxnFirstOffset: OptionalLong[66] lastTimestamp: 99 firstSequence: 5 lastSequence: 7 lastOffset: 70 offsetDelta: 2 timestamp: 99",
                ProducerText.line(new Producer(6, (short) 1, 7, 70, 2, 99, -1, 66)));
        assertEquals(
                "producerId: 5 producerEpoch: 1 coordinatorEpoch: 3 currentTxnFirstOffset: OptionalLong.empty lastTimestamp: 99",
                ProducerText.line(new Producer(5, (short) 1, -1, -1, 0, 99, 3, -1)));
    }

    @Test
    void shareStateIsReadable() throws IOException {
        log.reset();
        var record = CoordinatorRecord.of(
                new ShareUpdateKey("g", new UUID(0, 1), 2), new ShareUpdateValue(3, 4, 5, -1, List.of()), 0);
        add(new BatchBuilder().add(1, record.keyBytes(), record.valueBytes()).build());
        Files.write(directory.resolve(FIRST + ".log"), log.toByteArray());
        String out = dump(FIRST + ".log", "--share-group-state-decoder").out();
        String line = """
                key: {"type":"1","data":{"groupId":"g","topicId":"AAAAAAAAAAAAAAAAAAAAAQ","partition":2}} \
                payload: {"version":"0","data":{"snapshotEpoch":3,"leaderEpoch":4,"startOffset":5,"stateBatches":[]}}
                """;
        assertTrue(out.contains(line), out);
    }

    @Test
    void groupsAreReadable() throws IOException {
        log.reset();
        ByteBuffer other = ByteBuffer.wrap(new byte[] {1, 2});
        var member = new MemberMetadata("m", null, "i", "h", 1, 2, other, other);
        for (CoordinatorRecord record : List.of(
                CoordinatorRecord.tombstone(new OffsetCommitKey("g", "t", 1)),
                CoordinatorRecord.tombstone(new ConsumerGroupMetadataKey("g")),
                CoordinatorRecord.of(
                        new GroupMetadataKey("c"),
                        new GroupMetadataValue("connect", 1, "p", "l", 5, List.of(member)),
                        3))) {
            add(new BatchBuilder()
                    .add(1, record.keyBytes(), record.valueBytes())
                    .build());
        }
        Files.write(directory.resolve(FIRST + ".log"), log.toByteArray());
        String out = dump(FIRST + ".log", "--offsets-decoder", "--skip-record-metadata")
                .out();
        for (String line : List.of(
                "| key: {\"type\":\"1\",\"data\":{\"group\":\"g\",\"topic\":\"t\",\"partition\":1}} payload: <DELETE>",
                "| key: {\"type\":\"3\",\"data\":{\"groupId\":\"g\"}} payload: <DELETE>",
                "| key: {\"type\":\"2\",\"data\":{\"group\":\"c\"}} payload: {\"version\":\"3\",\"data\":{\"protocolType\":\"connect\",\"generation\":1,\"protocol\":\"p\",\"leader\":\"l\",\"currentStateTimestamp\":5,\"members\":[{\"memberId\":\"m\",\"groupInstanceId\":null,\"clientId\":\"i\",\"clientHost\":\"h\",\"rebalanceTimeout\":1,\"sessionTimeout\":2,\"subscription\":\"AQI=\",\"assignment\":\"AQI=\"}]}}")) {
            assertTrue(out.contains("\n" + line + "\n"), out);
        }
    }

    @Test
    void corruptionIsReportedWithItsPosition() throws IOException {
        byte[] bytes = log.toByteArray();
        bytes[101 + 70] ^= 1;
        Files.write(directory.resolve(FIRST + ".log"), bytes);
        CommandResult flipped = dump(FIRST + ".log", "--deep-iteration");
        assertTrue(flipped.out().contains("isvalid: false"), flipped::out);
        assertTrue(flipped.out().contains("offset: 33 "), "what follows is shown");
        assertEquals(1, flipped.status());
        assertTrue(flipped.err().contains("position 101"), flipped::err);

        Files.write(directory.resolve(FIRST + ".log"), Arrays.copyOf(bytes, 250));
        CommandResult truncated = dump(FIRST + ".log", "--max-bytes", "100000");
        assertTrue(truncated.out().endsWith("Found 64 invalid bytes at the end of " + FIRST + ".log\n"));
        assertTrue(truncated.err().contains("position 186"), truncated::err);
    }

    private static void assertOneLineError(CommandResult result, String part) {
        assertEquals(1, result.status());
        assertEquals(1, result.err().lines().count(), result::err);
        assertTrue(result.err().contains(part), result::err);
        assertFalse(result.err().contains("Exception"), result::err);
    }

    @Test
    void anUnreadableFileGivesAOneLineError() throws IOException {
        assertOneLineError(dump("00000000000000000007.log"), "there is no such file");
        assertOneLineError(dump(""), "is a directory");
        Files.createFile(directory.resolve("00000000000000000007.snapshot"));
        assertOneLineError(dump("00000000000000000007.snapshot"), "it is empty");
        Files.createFile(directory.resolve("00000000000000000007.index"));
        assertTrue(dump("00000000000000000007.index").out().endsWith("07.index is empty.\n"));
        Files.createFile(directory.resolve("00000000000000000001.raftlog"));
        assertOneLineError(dump("00000000000000000001.raftlog"), "metadata log");
        assertOneLineError(dump(FIRST + ".log", "--value-decoder-class", "a.B"), "--offsets-decoder");
        assertTrue(CommandResult.run(new DumpLogCommand()).firstErrorLine().contains("files"));
    }
}
