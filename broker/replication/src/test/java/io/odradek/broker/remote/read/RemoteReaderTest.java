package io.odradek.broker.remote.read;

import static io.odradek.broker.remote.read.RemotePartitionFixture.LATENCY_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.fetch.LogSlices;
import io.odradek.broker.remote.TieringProblem.Kind;
import io.odradek.broker.remote.cache.CacheReader;
import io.odradek.broker.remote.cache.RemoteCache;
import io.odradek.broker.remote.read.RemoteFetch.Unavailable;
import io.odradek.controller.image.tiering.RemoteCompaction;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.io.SimObjectStore.Operation;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.remote.DirectSource;
import io.odradek.log.remote.Footer;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.ReadMode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Remote reads through the cache: sharing, the budget, progress, read-ahead, failures and the quota. */
final class RemoteReaderTest {
    private static final int MIB = 1 << 20;
    private static final Map<String, String> SMALL_CACHE = Map.of("remote.log.cache.bytes", String.valueOf(MIB));

    private static LogSlice slice(RemoteFetch.Result result) {
        return assertInstanceOf(RemoteFetch.Batches.class, result).read().slice();
    }

    /** Closes the slice, and returns the base offset of its batch. */
    private static long consume(RemoteFetch.Result result) {
        LogSlice slice = slice(result);
        long baseOffset = Objects.requireNonNull(slice.buffer()).getLong(0);
        LogSlices.close(slice);
        return baseOffset;
    }

    private static void readAll(RemotePartitionFixture partition, long from, long to, int pauseMs) {
        for (long offset = from; offset < to; offset++) {
            assertEquals(offset, consume(partition.await(partition.fetch(offset))));
            partition.loop.advanceMs(pauseMs);
        }
    }

    @Test
    void concurrentMissesShareOneDownloadAndASingleLookupReadsNothingAhead() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 4, 16, 1_000);
        var reads = IntStream.range(0, 10).mapToObj(_ -> partition.fetch(20)).toList();
        reads.forEach(read -> assertEquals(20, consume(partition.await(read))));
        partition.loop.advanceMs(1_000);
        assertEquals(3, partition.gets(), "the root, a footer and a block");
    }

    @Test
    void aDownloadOutlivesItsReader() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 4, 16, 1_000);
        assertEquals(Unavailable.LOADING, partition.read(5, () -> {}));
        partition.loop.advanceMs(30_000);
        assertEquals(5, consume(partition.read(5, () -> {})));
    }

    @Test
    void manyReadersOfASmallCacheAllFinishWithinTheBudgetAndDownloadEachBlockOnce() throws LogException {
        var partition = new RemotePartitionFixture(SMALL_CACHE, 30, 10, 200_000);
        // More than a partition has slots for; each returns 100 ms after it is woken, and holds its response for 20 ms.
        List<Long> done = new ArrayList<>();
        for (long i = 0; i < partition.endOffset(); i++) {
            long offset = i * 7 % partition.endOffset();
            new RemoteWaiter() {
                @Override
                public void retryRemoteRead() {
                    var _ = partition.loop.schedule(this::attempt, 100_000_000);
                }

                void attempt() {
                    RemoteFetch.Result result = partition.read(offset, this);
                    if (result != Unavailable.LOADING) {
                        var _ = partition.loop.schedule(() -> done.add(consume(result) - offset), 20_000_000);
                    }
                }
            }.attempt();
        }
        partition.runUntil(() -> {
            assertTrue(partition.services.cache().usedBytes() <= MIB);
            return done.size() == partition.endOffset();
        });
        assertEquals(List.of(0L), done.stream().distinct().toList());
        assertTrue(partition.downloadedBytes() < 300 * 200_000 * 1.1, partition.downloadedBytes() + " bytes");
    }

    @Test
    void batchesLargerThanTheCacheAreReadOneAtATime() throws LogException {
        var partition = new RemotePartitionFixture(SMALL_CACHE, 2, 2, 3 * MIB);
        List<CompletableFuture<Long>> reads = IntStream.range(0, 4)
                .mapToObj(offset -> partition.fetch(offset).thenApply(RemoteReaderTest::consume))
                .toList();
        partition.runUntil(() -> {
            assertTrue(partition.services.cache().usedBytes() < 4 * MIB);
            return reads.stream().allMatch(CompletableFuture::isDone);
        });
        assertEquals(
                List.of(0L, 1L, 2L, 3L),
                reads.stream().map(CompletableFuture::join).toList());
        assertTrue(partition.services.cache().usedBytes() <= MIB);
    }

    @Test
    void aResponseThatIsNotReadLosesItsMemoryToAWaitingReaderButASlowOneDoesNot() throws LogException {
        var partition = new RemotePartitionFixture(SMALL_CACHE, 1, 8, 400_000);
        LogSlice slow = slice(partition.await(partition.fetch(0)));
        LogSlice stuck = slice(partition.await(partition.fetch(2)));
        partition.loop.advanceMs(60_000);
        assertEquals(0, partition.services.cache().stats().revokedSlices.sum(), "nobody needs the memory yet");
        var waiting = partition.fetch(4);
        partition.runUntil(() -> {
            assertNotNull(slow.buffer());
            return waiting.isDone();
        });
        assertEquals(4, consume(waiting.join()));
        assertNull(stuck.buffer());
        assertThrows(IOException.class, () -> stuck.copyTo(ByteBuffer.allocate(stuck.sizeInBytes())));
        LogSlices.close(stuck);
        LogSlices.close(slow);
        readAll(partition, 0, 8, 0);
    }

    @Test
    void unsentResponsesDoNotStarveAPartitionThatIsNeverFirstInItsFetch() throws LogException {
        var partition = new RemotePartitionFixture(SMALL_CACHE, 1, 16, 100_000);
        List<LogSlice> unsent = IntStream.range(0, 5)
                .mapToObj(i -> slice(partition.await(partition.fetch(2L * i))))
                .toList();
        assertTrue(partition.services.cache().isCongested());
        var fetch = new RemoteFetch(ReadMode.RECORDS, 14, Long.MAX_VALUE, Long.MAX_VALUE, MIB, false, 0);
        assertEquals(Unavailable.LOADING, RemoteReader.of(partition.tier).read(fetch, () -> {}));
        partition.loop.advanceMs(2 * LATENCY_MS);
        assertEquals(14, consume(RemoteReader.of(partition.tier).read(fetch, () -> {})));
        unsent.forEach(LogSlices::close);
    }

    @Test
    void readAheadHidesTheLatencyWithinAndAcrossObjects() throws LogException {
        for (int blocksPerObject : List.of(16, 1)) {
            var partition = new RemotePartitionFixture(Map.of(), 1_600 / blocksPerObject, blocksPerObject, 2_000);
            long startMs = partition.loop.wallClockMs();
            readAll(partition, 0, 1_600, 0);
            long ms = partition.loop.wallClockMs() - startMs;
            assertTrue(ms < 1_600 * LATENCY_MS / 12, ms + " ms with " + blocksPerObject + " blocks per object");
            assertTrue(blocksPerObject == 1 || partition.gets() < 400, partition.gets() + " requests");
        }
    }

    @Test
    void aScanThatExceedsTheCacheStopsEvictingOtherBlocks() throws LogException {
        var partition = new RemotePartitionFixture(SMALL_CACHE, 25, 16, 20_000);
        readAll(partition, 0, 200, 0);
        readAll(partition, 399, 400, 0);
        readAll(partition, 200, 300, 0);
        assertEquals(399, consume(partition.read(399, () -> {})));
    }

    @Test
    void readersThatHaveLeftGiveTheirShareOfTheReadAheadToOthers() throws LogException {
        var partition = new RemotePartitionFixture(Map.of("remote.log.cache.bytes", "" + 2 * MIB), 100, 16, 20_000);
        long wholeShare = partition.services.cache().readAheadShare();
        List<Long> durations = new ArrayList<>();
        for (int from = 0; from < 1_600; from += 400) {
            long startMs = partition.loop.wallClockMs();
            readAll(partition, from, from + 300, 0);
            durations.add(partition.loop.wallClockMs() - startMs);
            assertEquals(wholeShare, partition.services.cache().readAheadShare());
            partition.loop.advanceMs(1_000);
        }
        assertTrue(Collections.max(durations) <= durations.getFirst(), durations + " ms");
    }

    @Test
    void slowReadersKeepTheirReadAheadWhileTheyPause() throws LogException {
        var partition = new RemotePartitionFixture(SMALL_CACHE, 40, 16, 20_000);
        for (int i = 0; i < 30; i++) {
            for (int reader = 0; reader < 8; reader++) {
                readAll(partition, reader * 80 + i, reader * 80 + i + 1, 300);
            }
        }
        assertTrue(partition.services.cache().readAheadShare() < MIB / 8);
        assertTrue(partition.downloadedBytes() < 8 * 36 * 20_200, partition.downloadedBytes() + " bytes");
    }

    @Test
    void aScanTakesThreeRequestsPerObjectAndReusesItsBuffers() throws LogException {
        var partition = new RemotePartitionFixture(Map.of("remote.log.cache.bytes", "" + 48 * MIB), 12, 17, 990_000);
        readAll(partition, 0, 6 * 17, 0);
        long gets = partition.gets();
        Set<byte[]> arrays = Collections.newSetFromMap(new IdentityHashMap<>());
        for (long offset = 6 * 17; offset < partition.endOffset(); offset++) {
            RemoteFetch.Result result = partition.await(partition.fetch(offset));
            arrays.add(arrayOf(slice(result)));
            assertEquals(offset, consume(result));
            assertTrue(partition.services.cache().usedBytes() <= 48 * MIB);
        }
        assertTrue(partition.gets() - gets <= 3 * 6, partition.gets() - gets + " requests");
        assertTrue(arrays.size() <= 6, arrays.size() + " arrays");
    }

    @SuppressWarnings("ByteBufferBackingArray") // Only its identity matters.
    private static byte[] arrayOf(LogSlice slice) {
        return Objects.requireNonNull(slice.buffer()).array();
    }

    @Test
    void bytesThatAThreadMayStillReadAreNeverOverwritten() throws LogException {
        var partition = new RemotePartitionFixture(SMALL_CACHE, 1, 32, 250_000);
        List<ByteBuffer> inUse = new ArrayList<>();
        CacheReader cancelled = partition.services.cache().newLookupReader();
        var _ = cancelled.run(source -> source.footer(partition.objects.getFirst())
                .thenCompose(footer -> source.block(footer, 0))
                .thenCompose(block -> {
                    inUse.add(block.batches());
                    return new CompletableFuture<Boolean>();
                }));
        partition.runUntil(() -> !inUse.isEmpty());
        cancelled.close();
        List<LogSlice> revoked = IntStream.of(2, 4, 6)
                .mapToObj(offset -> slice(partition.await(partition.fetch(offset))))
                .toList();
        revoked.forEach(slice -> inUse.add(Objects.requireNonNull(slice.buffer())));
        LogSlice open = slice(partition.await(partition.fetch(8)));
        assertEquals(3, partition.services.cache().stats().revokedSlices.sum());
        revoked.forEach(LogSlices::close);
        inUse.add(Objects.requireNonNull(open.buffer()));
        readAll(partition, 10, 32, 0);
        assertEquals(
                List.of(0L, 2L, 4L, 6L, 8L),
                inUse.stream().map(bytes -> bytes.getLong(0)).toList());
        LogSlices.close(open);
        assertNull(open.buffer());
    }

    @Test
    void theBufferOfAFailedDownloadIsNotReusedBecauseTheStoreMayStillWriteToIt() throws LogException {
        var partition = new RemotePartitionFixture(SMALL_CACHE, 1, 16, 600_000);
        List<byte[]> arrays = new ArrayList<>();
        for (long offset = 0; offset < 6; offset += 2) {
            if (offset == 4) {
                partition.store.faults().failNext(Operation.GET, Fault.THROTTLED);
                assertEquals(Unavailable.FAILED, partition.await(partition.fetch(10)));
            }
            LogSlice slice = slice(partition.await(partition.fetch(offset)));
            arrays.add(arrayOf(slice));
            LogSlices.close(slice);
        }
        assertSame(arrays.get(0), arrays.get(1));
        assertNotSame(arrays.get(1), arrays.get(2));
    }

    @Test
    void theCacheStartsAsManyDownloadsAsTheStoreRuns() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 200, 1, 100);
        var store = new DirectSource(partition.store, Runnable::run);
        List<Footer> footers = partition.objects.stream()
                .map(object -> partition.await(store.footer(object)))
                .toList();
        for (int limit : List.of(1, 2, 8, 256)) {
            partition.store.concurrentReads(limit);
            var cache = new RemoteCache(partition.store, partition.loop, _ -> {});
            cache.configure(1L << 30, Long.MAX_VALUE);
            for (Footer footer : footers) {
                var _ = cache.newReader().run(source -> source.footer(footer.object()));
                var _ = cache.newReader().run(source -> source.block(footer, 0));
            }
            assertEquals(limit, cache.stats().downloads.sum());
        }
    }

    @Test
    void footersAndBlocksTakeTurnsAtASingleConcurrentRead() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 2, 1, 100);
        Footer footer =
                partition.await(new DirectSource(partition.store, Runnable::run).footer(partition.objects.getFirst()));
        partition.store.concurrentReads(1);
        var cache = new RemoteCache(partition.store, partition.loop, _ -> {});
        cache.configure(1L << 30, Long.MAX_VALUE);
        var first = cache.newReader().run(source -> source.footer(partition.objects.getLast()));
        var second = cache.newReader().run(source -> source.block(footer, 0));
        assertEquals(1, cache.stats().downloads.sum());
        assertEquals(partition.objects.getLast(), partition.await(first).object());
        assertEquals(footer, partition.await(second).footer());
    }

    @Test
    void aSlowConsumerKeepsASmallWindow() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 10, 16, 10_000);
        readAll(partition, 0, 40, 500);
        assertTrue(partition.downloadedBytes() < 46 * 10_200, partition.downloadedBytes() + " bytes");
    }

    @Test
    void aBodyThatWasCorruptedInTransitIsRequestedAgain() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 8, 16, 100);
        for (long offset = 0; offset < partition.endOffset(); offset += 4) {
            partition.store.faults().failNext(Operation.GET, Fault.FLIPPED_BIT);
            readAll(partition, offset, offset + 4, 0);
            partition.store.faults().heal();
        }
        assertTrue(partition.services.cache().stats().failedDownloads.sum() > 2);
        assertEquals(List.of(), partition.problems());
    }

    @Test
    void aCorruptBlockFailsOnlyItsOwnOffsetsAndStaysReportedUntilItIsRead() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 4, 16, 100);
        ObjectEntry object = partition.objects.get(2);
        int inBlock40 = (int) object.summary().bytes() / 2 + 100;
        partition.store.bucket().flipBit(object.key(), inBlock40);
        readAll(partition, 0, 40, 0);
        assertEquals(Unavailable.FAILED, partition.await(partition.fetch(40)));
        readAll(partition, 41, 64, 0);
        partition.loop.advanceMs(200_000);
        assertEquals(List.of(Kind.OBJECT_CORRUPT), partition.problems());
        partition.store.bucket().flipBit(object.key(), inBlock40);
        readAll(partition, 40, 41, 0);
        assertEquals(List.of(), partition.problems());
    }

    @Test
    void retriesOfAFailedReadReachTheStoreOncePerSecond() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 1, 16, 100);
        partition.store.outage(Fault.THROTTLED);
        for (int i = 0; i < 1_000; i++) {
            assertEquals(Unavailable.FAILED, partition.await(partition.fetch(i % 16)));
            partition.loop.advanceMs(10);
        }
        assertTrue(partition.gets() <= 11, partition.gets() + " requests");
        assertEquals(List.of(Kind.READ_FAILED), partition.problems());
        partition.store.outage(null);
        partition.loop.advanceMs(1_100);
        readAll(partition, 0, 16, 0);
        assertEquals(List.of(), partition.problems());
    }

    @Test
    void anObjectThatWasReplacedAndDeletedDuringAReadIsNoError() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 2, 4, 100);
        readAll(partition, 0, 1, 0);
        partition.store.faults().latency(5_000, 5_000);
        var read = partition.fetch(5);
        partition.store.faults().latency(1, 1);
        partition.store.bucket().remove(partition.objects.get(1).key());
        var _ = partition.rewrite(1, _ -> true, RemoteCompaction.NONE);
        assertEquals(5, consume(partition.await(read)));
        assertEquals(List.of(), partition.problems());
    }

    @Test
    void compactedRecordsAreNotServedFromTheCacheAndAnEmptyTailLeadsToTheLocalLog() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 3, 4, 100);
        readAll(partition, 0, 3, 0);
        assertEquals(Unavailable.LOADING, partition.read(9, () -> {}));
        partition.loop.advanceMs(500);
        var _ = partition.rewrite(0, offset -> offset < 2, new RemoteCompaction(4, 0, 0));
        var _ = partition.rewrite(2, _ -> false, new RemoteCompaction(12, 0, 0));
        assertEquals(4, consume(partition.await(partition.fetch(3))));
        assertEquals(new RemoteFetch.Local(12), partition.await(partition.fetch(9)));
    }

    @Test
    void theQuotaLimitsConsumersButNotLookups() throws LogException {
        var partition = new RemotePartitionFixture(
                Map.of("remote.log.manager.fetch.max.bytes.per.second", "10000"), 4, 16, 10_000);
        long startMs = partition.loop.wallClockMs();
        readAll(partition, 0, 30, 0);
        long ms = partition.loop.wallClockMs() - startMs;
        assertTrue(ms > 26_000 && ms < 36_000, ms + " ms");
        var throttled = IntStream.range(0, 10)
                .mapToObj(i -> partition.fetch(40 + 2 * i))
                .toList();
        var lookup = TieredOffsets.of(partition.tier).firstAtOrAfter(63);
        partition.loop.advanceMs(4 * LATENCY_MS);
        assertTrue(lookup.isDone() && !throttled.getLast().isDone());
        assertEquals(63, lookup.join().orElseThrow().offset());
    }

    @Test
    void lookupsTimeOutExceptForTheEarliestOffsetAndThoseThatTheHeadAnswers() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 2, 4, 100);
        partition.store.faults().timeout(30_000).outage(Fault.STALL);
        var offsets = new TieredOffsets(partition.tier, 2_000);
        assertTrue(offsets.firstAtOrAfter(8).resultNow().isEmpty());
        assertEquals(0, partition.gets());
        var byTime = offsets.firstAtOrAfter(3);
        var earliest = offsets.earliest();
        partition.loop.advanceMs(2_000);
        assertInstanceOf(TimeoutException.class, byTime.exceptionNow());
        assertEquals(TieredEpochs.at(0, -1), earliest.resultNow());
    }

    @Test
    void aBlockThatStaysCorruptIsRequestedThreeTimes() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 1, 1, 1_000);
        partition.store.bucket().flipBit(partition.objects.getFirst().key(), 500);
        assertEquals(Unavailable.FAILED, partition.await(partition.fetch(0)));
        assertEquals(2 + 3, partition.gets(), "after the root and the footer");
    }

    @Test
    void tenTimesAsManySequentialReadersAsStreamsAllReadTheirRecordsAndFewReadAhead() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 320, 4, 100);
        long wholeShare = partition.services.cache().readAheadShare();
        long mostStreams = 0;
        for (int block = 0; block < 4; block++) {
            Map<Long, CompletableFuture<Long>> reads = new TreeMap<>();
            // The order alternates, so that the readers that still have a stream are the first to get a slot.
            for (int i = 0; i < 320; i++) {
                long offset = 4L * (block % 2 == 0 ? i : 319 - i) + block;
                reads.put(offset, partition.fetch(offset).thenApply(RemoteReaderTest::consume));
            }
            mostStreams = Math.max(
                    mostStreams, wholeShare / partition.services.cache().readAheadShare());
            reads.forEach((offset, read) -> assertEquals(offset, partition.await(read)));
        }
        assertEquals(32, mostStreams, "readers with a share of the read-ahead");
        assertTrue(partition.gets() <= 3 + 320 * 5, "each page, footer and block at most once: " + partition.gets());
    }

    @Test
    void theWindowOfAReaderThatAlwaysWaitsStopsGrowing() throws LogException {
        var partition = new RemotePartitionFixture(Map.of(), 1, 2_560, 1_000);
        readAll(partition, 0, 1_280, 0);
        partition.loop.advanceMs(4 * LATENCY_MS);
        assertEquals(1_280 + 64, consume(partition.read(1_280 + 64, () -> {})));
        assertEquals(Unavailable.LOADING, partition.read(1_280 + 128, () -> {}));
    }
}
