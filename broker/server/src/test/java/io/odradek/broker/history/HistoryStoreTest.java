package io.odradek.broker.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.HistorySink.MetadataChange;
import io.odradek.common.history.HistorySpan;
import io.odradek.common.history.HistorySpan.GapCause;
import io.odradek.common.history.HistoryStream;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.history.NodeHistory;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class HistoryStoreTest {
    private static final Path LOG_DIR = Path.of("/data");
    private static final int RETENTION_BYTES = 1 << 20;
    private static final long RETENTION_MS = 80_000_000;
    private static final long START_MS = 1_000_000_000_000L;
    private static final HistorySettings SETTINGS =
            new HistorySettings("cluster", 7, true, LOG_DIR, RETENTION_BYTES, RETENTION_MS);
    private static final HistorySubject GROUP = HistorySubject.group("billing");

    private final SplittableRandom random = new SplittableRandom(Seeds.first());
    private SimDisk disk = formatted();
    private long nowMs = START_MS;
    private HistoryStore store = open();

    private SimDisk formatted() {
        try {
            var blank = new SimDisk(random);
            blank.createDirectories(LOG_DIR);
            blank.syncDirectory(LOG_DIR.getRoot());
            new MetaProperties("cluster", 7, new UUID(7, 7)).write(blank, LOG_DIR);
            return blank;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private HistoryStore open() {
        return new HistoryStore(disk, SETTINGS, () -> nowMs);
    }

    @Test
    void everyFieldSurvivesARestartAndACleanShutdownLeavesNoGap() {
        HistoryEvent event = HistoryEvent.builder(nowMs, "member-left", HistorySubject.group("grüppe\n"))
                .partition(3)
                .leaderEpoch(4)
                .change("old", "new")
                .cause("expired")
                .detail("why")
                .principal("User:anna")
                .brokers(List.of(1, 2))
                .topics(List.of("orders"))
                .showsConfig()
                .build();
        store.add(event);
        store.close();
        disk.crash();
        store = open();

        NodeHistory history = query(null);

        assertEquals(List.of(event.withOrigin(7, -1)), history.events());
        assertEquals(List.of(GapCause.BEGINNING), causes(history, HistoryStream.COORDINATORS));
    }

    @Test
    void replayedBatchesAreRecordedOnceAndASnapshotLeavesAGap() {
        batches(0, 3);
        store.close();
        store = open();
        batches(0, 5);
        store.addMetadataSnapshot(9);
        batches(10, 11);

        NodeHistory history = query(null);

        assertEquals(List.of(0L, 1L, 2L, 3L, 4L, 10L), offsets(history));
        assertEquals(List.of("-1..4", "9..10"), ranges(history, HistoryStream.METADATA));
    }

    @Test
    void anotherClustersFilesAreIgnored() {
        batches(0, 3);
        store.close();
        store = new HistoryStore(
                disk, new HistorySettings("other", 7, true, LOG_DIR, RETENTION_BYTES, -1), () -> nowMs);
        batches(0, 1);

        assertEquals(List.of(0L), offsets(query(null)));
    }

    @Test
    void aNewBatchAtAKnownOffsetIsRecorded() {
        batches(0, 3);
        store.addMetadata(
                new MetadataChange(0, 1, START_MS + 500, 1, () -> List.of(leaderChange(START_MS + 500, "t", 0))));

        assertEquals(List.of(0L, 1L, 2L, 1L), offsets(query(null)));
    }

    @Test
    void aFailoverOf10000PartitionsIsSmallAndCanBeQueriedByPartitionAndBroker() {
        store.addMetadata(new MetadataChange(
                -1,
                0,
                nowMs,
                10_000,
                () -> IntStream.range(0, 10_000)
                        .mapToObj(n -> leaderChange(START_MS, "topic-" + n / 100, n % 100))
                        .toList()));

        assertEquals(100, query(HistorySubject.topic("topic-42")).events().size());
        assertEquals(
                List.of(leaderChange(START_MS, "topic-42", 5).withOrigin(-1, 0)),
                store.query(new HistoryQuery(HistorySubject.topic("topic-42"), 5, 0, Long.MAX_VALUE, 10), "")
                        .events());
        assertEquals(10_000, query(HistorySubject.broker(2)).events().size());
        assertEquals(0, query(HistorySubject.broker(3)).events().size());
        System.out.println("A failover of 10,000 partitions takes " + disk.usedBytes() + " bytes.");
        assertTrue(disk.usedBytes() < 100_000, () -> disk.usedBytes() + " bytes");
    }

    @Test
    void theLimitKeepsTheNewestEventsOfTheRange() {
        batches(0, 10);
        store.flush();

        NodeHistory history = store.query(new HistoryQuery(null, -1, START_MS + 2, START_MS + 7, 3), "");

        assertEquals(List.of(5L, 6L, 7L), offsets(history));
        assertEquals(START_MS + 4, history.truncatedAtMs());
    }

    @Test
    void aFloodOfGroupEventsStaysWithinItsShareAndShowsItsGaps() {
        batches(0, 3);
        for (int round = 0; round < 100; round++) {
            IntStream.range(0, 500).forEach(_ -> store.add(groupEvent(Long.toHexString(random.nextLong()))));
            nowMs++;
            store.flush();
            assertTrue(disk.usedBytes() < RETENTION_BYTES / 4 + 2_000, () -> disk.usedBytes() + " bytes");
        }
        IntStream.range(0, 20_000).forEach(_ -> store.add(groupEvent("too fast")));

        assertEquals(List.of(0L, 1L, 2L), offsets(query(HistorySubject.topic("t"))));
        assertEquals(List.of(GapCause.NONE, GapCause.DROPPED), causes(query(GROUP), HistoryStream.COORDINATORS));
    }

    @Test
    void expiredEventsAreDeletedAndNotRecordedAgainByAReplay() throws IOException {
        batches(0, 3);
        store.add(groupEvent("old"));
        store.flush();
        nowMs += RETENTION_MS;
        store.enforceRetention();
        assertEquals(4, query(null).events().size());

        nowMs += RETENTION_MS / 4;
        store.enforceRetention();
        assertEquals(List.of(), disk.list(SETTINGS.directory()));
        store = open();
        batches(0, 3);

        assertEquals(List.of(), query(null).events());
        assertEquals(List.of("2..2"), ranges(query(null), HistoryStream.METADATA));
    }

    @Test
    void aFullDiskLeavesAGapAndRecordingResumes() {
        store.add(groupEvent("before"));
        batches(0, 1);
        store.flush();
        disk.capacity(disk.usedBytes());
        store.add(groupEvent("lost"));
        batches(1, 2);
        assertEquals(List.of("-1..0", "1..1"), ranges(query(null), HistoryStream.METADATA));

        disk.capacity(Long.MAX_VALUE / 2);
        store.add(groupEvent("after"));

        assertEquals(List.of("before", "after"), details(query(GROUP)));
        assertEquals(List.of(GapCause.BEGINNING, GapCause.DROPPED), causes(query(GROUP), HistoryStream.COORDINATORS));
    }

    @Test
    void aRemovedLogDirectoryIsNotCreatedAgain() throws IOException {
        store.flush();
        var _ = disk.takeOut(LOG_DIR);
        store.add(groupEvent("lost"));
        store.flush();

        assertFalse(disk.exists(LOG_DIR));
    }

    @Test
    void anyFlippedBitCostsOneFrameAndShowsAsAGap() throws IOException {
        for (int offset = 0; offset < 3; offset++) {
            batches(offset, offset + 1);
            store.flush();
        }
        Path path =
                new HistoryFiles(disk, SETTINGS, HistoryStream.METADATA).list().getFirst();
        long bytes;
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            bytes = file.size();
        }
        for (long bit = 0; bit < bytes * Byte.SIZE; bit += 3) {
            disk.flipBit(path, bit);
            NodeHistory history = query(null);
            assertEquals(2, history.events().size(), "bit " + bit);
            assertEquals(offsets(history), covered(history), "bit " + bit);
            disk.flipBit(path, bit);
        }
    }

    @Test
    void afterAPowerFailureAtAnyPointTheReplayRestoresTheMetadataEventsAndTheCrashIsReported() {
        for (int operation = 0; operation < 120; operation++) {
            disk = formatted();
            store = open();
            store.add(groupEvent("synced"));
            batches(0, 1);
            store.flush();
            store.sync();
            disk.crashAtOperation(disk.operations() + operation);
            recordUntilTheCrash();
            disk.crashAtOperation(Long.MAX_VALUE / 2);
            disk.crash();
            store = open();
            batches(0, 5);
            store.add(groupEvent("restarted"));

            String where = "operation " + operation;
            NodeHistory history = query(HistorySubject.topic("t"));
            assertEquals(Set.of(0L, 1L, 2L, 3L, 4L), Set.copyOf(offsets(history)), where);
            assertEquals(Set.of(0L, 1L, 2L, 3L, 4L), Set.copyOf(covered(history)), where);
            assertEquals("synced", details(query(GROUP)).getFirst(), where);
            assertEquals("restarted", details(query(GROUP)).getLast(), where);
            assertEquals(
                    GapCause.UNCLEAN_SHUTDOWN,
                    causes(query(GROUP), HistoryStream.COORDINATORS).getLast(),
                    where);
        }
    }

    @Test
    void metadataBatchesBeyondTheQueueAreDroppedAndLeaveAGap() {
        batches(0, 1);
        store.flush();
        for (long offset = 1; offset <= 25; offset++) {
            long timeMs = START_MS + offset;
            store.addMetadata(new MetadataChange(
                    offset - 1, offset, timeMs, 40_000, () -> List.of(leaderChange(timeMs, "t", 0))));
        }

        NodeHistory history = query(null);
        assertEquals(List.of(0L, 24L, 25L), offsets(history));
        assertEquals(List.of("-1..0", "23..25"), ranges(history, HistoryStream.METADATA));
    }

    @Test
    void aResultThatIsTooHeavyKeepsTheNewestEventsAndSaysWhereItWasCut() {
        String detail = "x".repeat(1_000);
        for (int round = 0; round < 40; round++) {
            IntStream.range(0, 400).forEach(_ -> {
                nowMs++;
                store.add(groupEvent(detail));
            });
            store.flush();
        }

        NodeHistory history = query(GROUP);
        assertEquals(nowMs, history.events().getLast().timeMs());
        assertEquals(history.events().getFirst().timeMs() - 1, history.truncatedAtMs());
    }

    private void recordUntilTheCrash() {
        try {
            for (int offset = 0; offset < 4; offset++) {
                batches(offset, offset + 1);
                store.add(groupEvent("later"));
                store.flush();
                if (offset == 1) {
                    store.sync();
                }
            }
        } catch (SimulatedCrash e) {
            // The caller restarts.
        }
    }

    private void batches(long from, long to) {
        for (long offset = from; offset < to; offset++) {
            long timeMs = START_MS + offset;
            store.addMetadata(
                    new MetadataChange(offset - 1, offset, timeMs, 1, () -> List.of(leaderChange(timeMs, "t", 0))));
        }
    }

    private static HistoryEvent leaderChange(long timeMs, String topic, int partition) {
        return HistoryEvent.builder(timeMs, HistoryEvent.LEADER_CHANGED, HistorySubject.topic(topic))
                .partition(partition)
                .leaderEpoch(1)
                .change("2", "1")
                .cause("session-closed")
                .detail("the session stream of broker 2 closed")
                .brokers(List.of(2, 1))
                .build();
    }

    private HistoryEvent groupEvent(String detail) {
        return HistoryEvent.builder(nowMs, "member-joined", GROUP)
                .detail(detail)
                .build();
    }

    private NodeHistory query(@Nullable HistorySubject subject) {
        store.flush();
        return store.query(new HistoryQuery(subject, -1, 0, Long.MAX_VALUE, HistoryQuery.LIMIT_MAX), "");
    }

    private static List<Long> offsets(NodeHistory history) {
        return history.events().stream().map(HistoryEvent::metadataOffset).toList();
    }

    /** The metadata offsets that the spans claim. */
    private static List<Long> covered(NodeHistory history) {
        return spans(history, HistoryStream.METADATA).stream()
                .flatMap(span ->
                        LongStream.rangeClosed(span.after() + 1, span.last()).boxed())
                .toList();
    }

    private static List<String> details(NodeHistory history) {
        return history.events().stream().map(HistoryEvent::detail).toList();
    }

    private static List<HistorySpan> spans(NodeHistory history, HistoryStream stream) {
        return Objects.requireNonNull(history.spans().get(stream));
    }

    private static List<String> ranges(NodeHistory history, HistoryStream stream) {
        return spans(history, stream).stream()
                .map(span -> span.after() + ".." + span.last())
                .toList();
    }

    private static List<GapCause> causes(NodeHistory history, HistoryStream stream) {
        return spans(history, stream).stream().map(HistorySpan::cause).toList();
    }
}
