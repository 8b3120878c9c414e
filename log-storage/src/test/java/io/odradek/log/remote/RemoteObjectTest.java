package io.odradek.log.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimObjectStore;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ProducerState;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.segment.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The object format, and reads from it. */
final class RemoteObjectTest {
    private static final RemotePartition PARTITION = new RemotePartition(new UUID(1, 2), 3);
    private static final ObjectWriter.Options SMALL_BLOCKS = new ObjectWriter.Options(150, true);

    private static final String OBJECT_V1 =
            "000000000000000a0000004100000002025bc1a0a4001000000001000000000000006400000000000000650000000000"
                    + "000007000000000000000000020e00000001022a000e00020201022a00000000000000000f000000390000000402d737"
                    + "d71800000000000000000000000000660000000000000066ffffffffffffffffffffffffffff000000010e0000000102"
                    + "2a0000000001000000000000000700015a62c2a1000000010000000000000007000000000001000000000000000b0000"
                    + "000100000000000001f4ffffffff000000000000000a4f44524600010000000000000001000000000000000200000003"
                    + "000000000000000a00000000000000140000000400000000000000920000000000000001000000000000006600000000"
                    + "00000066000000000000000000000000000001f47fffffffffffffff0000004453350daf00000002000000000000004d"
                    + "000000000000000a000000000000000c0000000000000065d013fbc4030000004d00000045000000000000000f000000"
                    + "00000000100000000000000066130806cf030000000200000002000000000000000a00000004000000000000000f0000"
                    + "00010000000000000007000000000000000a0000000000000019000000000000001a00000104d96e7f7d";
    private static final String ROOT_V1 =
            "4f44524d0001000000010000000030642f30303030303030303030303030303030303031302d312d342d303030303030"
                    + "303030303030306162632e64617461000000000000000a00000000000000140000000400000000000000920000000000"
                    + "00000100000000000000660000000000000066000000000000000000000000000001f47fffffffffffffff0000004400"
                    + "000104d96e7f7d0000009f2b3fa14d";

    private final SimObjectStore store = new SimObjectStore();
    private final RemoteSource source = new DirectSource(store, Runnable::run);
    private final KeyAllocator keys = new KeyAllocator("d/", 1, 4, 0xabc);
    private final SimDisk disk = new SimDisk(new SplittableRandom(1));

    @Test
    void formatVersion1NeverChanges() {
        RemoteLog log = sample();
        assertEquals(OBJECT_V1, hex(firstObject(log).key()));
        assertEquals(ROOT_V1, hex(log.manifest().key()));
        assertEquals(
                "d/00000000000000000010-1-4-0000000000000abc.data",
                firstObject(log).key());
        assertEquals(log.manifest(), ManifestRef.fromBytes(log.manifest().toBytes()));
        assertEquals(
                log.manifest(),
                ManifestPage.describe(
                        log.manifest().key(), stored(log.manifest().key())));
        assertEquals(
                List.of(new RemoteProducers.OpenTransaction(7, (short) 0, -1, 10, true)),
                log.producersAt(20).join().openTransactions());
        assertEquals(
                10,
                log.producersAt(20).join().forRestart().producers().getFirst().transactionStart());
    }

    @Test
    void everyFlippedByteAndEveryTruncationIsReportedAsCorrupt() {
        RemoteLog log = sample();
        for (String key : store.bucket().keys("d/")) {
            ByteBuffer intact = stored(key);
            for (int position = 0; position < intact.remaining(); position++) {
                store.bucket().flipBit(key, position);
                assertCorrupt(() -> readEverything(log));
                store.bucket().truncate(key, position);
                assertCorrupt(() -> readEverything(log));
                store.bucket().remove(key);
                store.bucket().write(key, intact.duplicate());
            }
        }
        readEverything(log);
    }

    @Test
    void malformedContentWithMatchingChecksumsFailsOnlyAsCorrupt() {
        RemoteLog log = sample();
        ObjectEntry object = firstObject(log);
        ByteBuffer footer = stored(object.key()).slice((int) object.footerPosition(), object.footerSize());
        mutateFrame(
                footer,
                bytes -> Footer.decode(
                        new ObjectEntry(
                                object.key(),
                                object.summary(),
                                object.producersSize(),
                                object.footerSize(),
                                Frame.storedCrc(bytes)),
                        bytes));
        mutateFrame(stored(log.manifest().key()), bytes -> ManifestPage.describe("d/root", bytes));
    }

    private static void mutateFrame(ByteBuffer frame, Consumer<ByteBuffer> decoder) {
        int crcAt = frame.remaining() - Integer.BYTES;
        int rejected = 0;
        for (int position = 0; position < crcAt; position++) {
            for (int value : new int[] {0, 1, 0x7f, 0x80, 0xff}) {
                ByteBuffer changed = ByteBuffer.allocate(frame.remaining())
                        .put(frame.duplicate())
                        .flip();
                changed.put(position, (byte) value).putInt(crcAt, Frame.crc(changed.slice(0, crcAt)));
                try {
                    decoder.accept(changed);
                } catch (ObjectStoreException e) {
                    assertEquals(ObjectStoreException.Kind.CORRUPT, e.kind());
                    rejected++;
                }
            }
        }
        assertFalse(rejected < crcAt, "few changes were rejected");
    }

    @Test
    void objectOfAnotherPartitionIsCorrupt() {
        var other = new RemoteLog(
                new RemotePartition(PARTITION.topicId(), 4), sample().manifest(), 0, source, Runnable::run);
        assertCorrupt(() -> readEverything(other));
    }

    @Test
    void readsAndLookupsMatchThoseOfTheLocalLog() throws IOException {
        PartitionLog local = logWithGaps();
        var _ = local.advanceLogStart(1, 0);
        RemoteLog remote = upload(local, 1, 1 << 20, new ObjectWriter.Options(1 << 20, true));
        long end = local.logEndOffset();
        for (long offset = 1; offset < end; offset++) {
            for (long limit = offset; limit <= end; limit++) {
                for (int maxBytes : new int[] {0, 80, 200, 5000}) {
                    for (boolean atLeastOne : new boolean[] {false, true}) {
                        assertSame(
                                local.read(offset, maxBytes, limit, atLeastOne),
                                remote.read(ReadMode.BATCHES, offset, maxBytes, limit, atLeastOne)
                                        .join());
                        assertSame(
                                local.readMessages(offset, maxBytes, limit, atLeastOne),
                                remote.read(ReadMode.MESSAGES, offset, maxBytes, limit, atLeastOne)
                                        .join());
                    }
                }
            }
            for (long time = 95; time < 125; time++) {
                assertEquals(
                        local.firstAtOrAfter(time), remote.firstAtOrAfter(time).join());
                assertEquals(
                        local.firstAppendedAfter(time, offset),
                        remote.firstAppendedAfter(time, offset).join());
            }
        }
        assertEquals(local.earliest(), remote.earliest().join());
        assertEquals(local.maxTimestamp(), remote.maxTimestamp().join());
        assertEquals(
                new RemoteRead.Deleted(1),
                remote.read(ReadMode.BATCHES, 0, 1, end, true).join());
    }

    private static void assertSame(ReadOutcome local, RemoteRead remote) throws IOException {
        if (local instanceof LogSlice expected) {
            try (expected;
                    LogSlice found =
                            assertInstanceOf(RemoteRead.Batches.class, remote).slice()) {
                assertEquals(expected.copyValid(), found.copyValid());
                assertEquals(expected.copyValid(), found.buffer());
            }
        } else {
            assertEquals(
                    new RemoteRead.Empty(
                            assertInstanceOf(ReadOutcome.Empty.class, local).offset()),
                    remote);
        }
    }

    @Test
    void batchLargerThanAnObjectIsUploadedAloneAndGapsAreSkipped() throws IOException {
        PartitionLog local = logWithGaps();
        RemoteLog remote = upload(local, 0, 1, SMALL_BLOCKS);
        assertEquals(5, remote.manifest().objectCount());
        assertEquals(local.sizeInBytes(), remote.manifest().bytes());
        assertEquals(local.sizeInBytesFrom(9), remote.bytesFrom(9).join());
        var read = assertInstanceOf(
                RemoteRead.Batches.class,
                remote.read(ReadMode.MESSAGES, 3, 1, 99, true).join());
        assertEquals(9, read.slice().copyValid().getLong(0));

        try (LogRange gap = LogRange.collect(local, 3, 6, 100).orElseThrow()) {
            ObjectEntry empty = gap.encode(PARTITION, keys, SMALL_BLOCKS, RemoteProducers.NONE, 500, 1)
                    .put(store)
                    .join();
            assertEquals(new RangeSummary(3, 6, 1, 0, 1, -1, 500, 0, 500, Long.MAX_VALUE), empty.summary());
            assertEquals(
                    new RemoteRead.Local(6),
                    logOf(empty).read(ReadMode.RECORDS, 4, 1, 99, true).join());
        }
        local.close(false);
        assertEquals(Map.of(), disk.openFilesByName());
    }

    @Test
    void corruptLocalBatchIsNeverUploaded() throws IOException {
        PartitionLog local = logWithGaps();
        disk.flipBit(local.directory().resolve("00000000000000000000.log"), local.sizeInBytes() * 8 - 1);
        assertEquals(
                12,
                assertThrows(InvalidBatchException.class, () -> upload(local, 0, 1 << 20, SMALL_BLOCKS))
                        .offset());
    }

    @Test
    void sliceInMemoryIsReleasedOnce() throws IOException {
        Block block =
                source.block(source.footer(firstObject(sample())).join(), 0).join();
        var releases = new AtomicInteger();
        var slice = (LogSlice) block.read(ReadMode.BATCHES, 10, 1000, 20, true, () -> releases::incrementAndGet)
                .orElseThrow();
        assertNull(slice.sendable());
        assertEquals(slice.sizeInBytes(), slice.validBytes());
        LogSlice prefix = slice.first(slice.sizeInBytes());
        slice.close();
        assertEquals(0, releases.get());
        prefix.close();
        prefix.close();
        assertEquals(1, releases.get());
    }

    @Test
    void abortedTransactionEndsAtTheMarkerThatReplacedALostOne() {
        Footer footer = new ObjectWriter(PARTITION, 0, SMALL_BLOCKS)
                .add(marker(1))
                .finish(keys, 9, List.of(), List.of(new AbortedTransaction(7, 0, 8, 9)), RemoteProducers.NONE, 1)
                .footer();
        assertEquals(List.of(new AbortedTransaction(7, 0, 1, 2)), footer.aborted(1, 9));
        assertEquals(List.of(), footer.aborted(2, 9));
    }

    private static BatchBuilder batch(long offset, int epoch, long... timestamps) {
        var builder = new BatchBuilder().baseOffset(offset).leaderEpoch(epoch);
        for (long timestamp : timestamps) {
            builder.add(timestamp, null, ByteBuffer.wrap(new byte[] {42}));
        }
        return builder;
    }

    private static ByteBuffer marker(long offset) {
        return new TransactionMarker(false, 0)
                .batch(7, (short) 0, 103)
                .putLong(0, offset)
                .putInt(12, 1);
    }

    private PartitionLog logWithGaps() throws IOException {
        PartitionLog log = PartitionLog.open(disk, Path.of("/t-3"), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        for (ByteBuffer batch : List.of(
                batch(0, 1, 120, 100, 101).build(),
                marker(6),
                batch(9, 2, 110, 105).build(),
                batch(11, 2, 1).appendTime(112).build(),
                batch(12, 4, 1, 1).appendTime(115).build())) {
            var _ = log.appendAsFollower(batch, 0);
        }
        return log;
    }

    @Test
    void theScanForDeliveryTimesIsBoundedHoweverFarBatchesExpand() {
        ByteBuffer expanding = new BatchBuilder()
                .compression(Compression.ZSTD)
                .add(100, null, ByteBuffer.allocate(4 << 20))
                .build();
        for (boolean thorough : new boolean[] {false, true}) {
            var writer = new ObjectWriter(PARTITION, 0, new ObjectWriter.Options(1 << 20, thorough));
            for (int i = 0; i < 100; i++) {
                ByteBuffer copy = ByteBuffer.allocate(expanding.remaining()).put(expanding.duplicate());
                writer.add(copy.putLong(0, i).flip());
            }
            RangeSummary summary = writer.finish(keys, 100, List.of(), List.of(), RemoteProducers.NONE, 500)
                    .entry()
                    .summary();
            assertEquals(thorough ? Long.MAX_VALUE : DeliveryHeader.NONE, summary.deliveryTimestamp());
        }
    }

    @Test
    void aBacklogKeepsNoMoreProducersThanTheLocalLog() throws IOException {
        PartitionLog local = PartitionLog.open(disk, Path.of("/t-3"), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        for (int i = 0; i < 5_000; i++) {
            var _ = local.appendAsFollower(
                    batch(i, 1, 100).producer(i, (short) 0, 0).build(), 0);
        }
        assertEquals(5_000, uploadedProducers(local).size());

        local.expireProducers(Long.MAX_VALUE / 2);
        List<ProducerState> kept = uploadedProducers(local);
        assertEquals(4_096, kept.size());
        assertEquals(4_999, kept.getLast().producerId());
    }

    @Test
    void moreSegmentsThanARangeMayHoldOpenTakeSeveralObjects() throws IOException {
        PartitionLog local = PartitionLog.open(disk, Path.of("/t-3"), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        for (int i = 0; i < 300; i++) {
            // An offset that a segment's index cannot hold starts a new one.
            var _ = local.appendAsFollower(batch((long) i << 32, 1, 100).build(), 0);
        }
        RemoteLog remote = upload(local, 0, 1 << 20, SMALL_BLOCKS);
        assertEquals(3, remote.manifest().objectCount());
        assertEquals(local.sizeInBytes(), remote.manifest().bytes());
    }

    private List<ProducerState> uploadedProducers(PartitionLog local) throws IOException {
        try (LogRange range =
                LogRange.collect(local, 0, local.logEndOffset(), 1 << 20).orElseThrow()) {
            return range.encode(PARTITION, keys, SMALL_BLOCKS, RemoteProducers.NONE, 500, 1000)
                    .producers()
                    .forRestart()
                    .producers();
        }
    }

    private RemoteLog upload(PartitionLog local, long start, int objectBytes, ObjectWriter.Options options)
            throws IOException {
        ManifestRef manifest = ManifestRef.empty(start, -1);
        while (manifest.endOffset() < local.logEndOffset()) {
            try (LogRange range = LogRange.collect(local, manifest.endOffset(), local.logEndOffset(), objectBytes)
                    .orElseThrow()) {
                ObjectEntry object = range.encode(PARTITION, keys, options, RemoteProducers.NONE, 500, 1000)
                        .put(store)
                        .join();
                manifest = new ManifestEditor(store, source, keys)
                        .append(manifest, List.of(object), start)
                        .join();
            }
        }
        return new RemoteLog(PARTITION, manifest, start, source, Runnable::run);
    }

    private RemoteLog sample() {
        var writer = new ObjectWriter(PARTITION, 10, new ObjectWriter.Options(100, true))
                .add(batch(10, 2, 100, 101)
                        .producer(7, (short) 0, 0)
                        .transactional()
                        .build())
                .add(batch(15, 4, 102).build());
        List<AbortedTransaction> aborted = List.of(new AbortedTransaction(7, 10, 25, 26));
        RemoteProducers producers = RemoteProducers.NONE.after(writer.batches(), 20, aborted, 500, 1000);
        return logOf(
                writer.finish(keys, 20, List.of(new EpochStart(2, 5), new EpochStart(4, 15)), aborted, producers, 500)
                        .put(store)
                        .join());
    }

    private RemoteLog logOf(ObjectEntry object) {
        long start = object.baseOffset();
        ManifestRef manifest = new ManifestEditor(store, source, keys)
                .append(ManifestRef.empty(start, -1), List.of(object), start)
                .join();
        return new RemoteLog(PARTITION, manifest, start, source, Runnable::run);
    }

    private static ObjectEntry firstObject(RemoteLog log) {
        return log.objects(0).next().join().orElseThrow();
    }

    private static void readEverything(RemoteLog log) {
        long offset = 10;
        while (log.read(ReadMode.BATCHES, offset, 1000, 20, true).join() instanceof RemoteRead.Batches batches) {
            offset = batches.slice().nextOffset();
        }
        assertEquals(20, offset);
        log.producersAt(20).join();
    }

    private static void assertCorrupt(Executable read) {
        Throwable cause = assertThrows(CompletionException.class, read).getCause();
        assertEquals(
                ObjectStoreException.Kind.CORRUPT,
                assertInstanceOf(ObjectStoreException.class, cause).kind());
    }

    private ByteBuffer stored(String key) {
        ByteBuffer content = store.bucket().read(key).orElseThrow();
        return ByteBuffer.allocate(content.remaining()).put(content).flip();
    }

    private String hex(String key) {
        ByteBuffer content = stored(key);
        byte[] bytes = new byte[content.remaining()];
        content.get(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
