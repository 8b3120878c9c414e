package io.odradek.broker.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.metadata.FakeTransport;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.support.ManualShard;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.NioDisk;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalConfig;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Partitions that come and go in orders that only a shard and its control shard can make. */
class LogStoreTest {
    private static final String TOPIC = "orders";
    private static final UUID ID = new UUID(7, 7);
    private static final PartitionKey OLD = new PartitionKey(UUID.randomUUID(), 0);
    private static final PartitionKey NEW = new PartitionKey(UUID.randomUUID(), 0);

    @TempDir
    private Path directory;

    private final ManualShard control = new ManualShard();
    private final NioDisk disk = new NioDisk();
    private final List<OpenedLog> opened = new ArrayList<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean stalled;
    private LogStore store;

    @BeforeEach
    void start() throws IOException {
        store = restarted();
    }

    private LogStore restarted() throws IOException {
        List<LogDirectory> directories = List.of(LogDirectory.scan(disk, directory, ID));
        DirectoryFailures failures =
                new DirectoryFailures(directories, _ -> false, control, (_, then) -> then.run(), why -> {
                    throw new AssertionError(why);
                });
        return new LogStore(
                disk,
                new LogDirectories(directories, failures),
                new Homes(directories, false),
                new DirectoryReports(new FakeTransport(), control, 1, () -> -1),
                control,
                work -> {
                    if (stalled) {
                        waiting.add(work);
                    } else {
                        work.run();
                    }
                });
    }

    private void open(PartitionKey key, LogStore.Opening asked) {
        store.open(key, TOPIC, LogConfig.DEFAULT, asked, opened::add);
        control.run();
    }

    private Path log() {
        return directory.resolve(TOPIC + "-0");
    }

    @Test
    void aThousandNewLogsLeaveThreadsForFlushes() {
        stalled = true;
        for (int i = 0; i < 1_000; i++) {
            open(new PartitionKey(NEW.topicId(), i), new LogStore.Opening(PartitionImage.UNASSIGNED, true));
        }
        assertEquals(4, waiting.size());
    }

    @Test
    void theJournalIsKeptForALogThatCannotBeOpened() throws Exception {
        var config = new JournalConfig(1 << 20, 1);
        store.journals().begin(config);
        open(OLD, new LogStore.Opening(PartitionImage.UNASSIGNED, true));
        PartitionLog written = ((OpenedLog.Ready) opened.getFirst()).log();
        for (int i = 0; i < 3; i++) {
            written.appendAsLeader(new BatchBuilder().add(1, null, null).build(), 0, 0);
            FlushTask task = written.beginFlush();
            Journal journal = task.journal();
            if (journal != null) {
                store.journals().flush(journal, List.of(task), () -> {});
            } else {
                task.run();
            }
            written.completeFlush(task);
        }
        long first = written.sizeInBytes() / 3;
        written.close(false);
        store.journals().close(false);
        // The power was cut, and something is in the way of a file.
        try (var segment = FileChannel.open(log().resolve("00000000000000000000.log"), StandardOpenOption.WRITE)) {
            segment.truncate(first);
        }
        Path obstacle = Files.createDirectories(log().resolve("in-the-way.tmp/below"));

        store = restarted();
        store.recovered().recoverAll();
        assertEquals(List.of(), store.recovered().takeUnclaimed());
        store.journals().begin(config);
        store.journals().close(true);

        Files.delete(obstacle);
        store = restarted();
        store.recovered().recoverAll();
        store.journals().begin(config);
        assertFalse(Files.exists(directory.resolve(Journal.NAME)));
        PartitionLog recovered = store.recovered().takeUnclaimed().getFirst();
        assertEquals(3, recovered.logEndOffset());
        recovered.close(true);
    }

    @Test
    void whoLeavesBeforeItsLogWasOpenedHoldsUpNobody() {
        LogStore.Opening old = new LogStore.Opening(PartitionImage.UNASSIGNED, true);
        LogStore.Leaving leaving = store.leaving(OLD, TOPIC);
        open(OLD, old);
        assertEquals(List.of(), opened);
        open(NEW, new LogStore.Opening(PartitionImage.UNASSIGNED, true));
        assertEquals(List.of(), opened);
        store.abandon(leaving, old);
        control.run();
        assertEquals(1, opened.size());
        assertInstanceOf(OpenedLog.Ready.class, opened.getFirst());
        assertTrue(Files.exists(log()));
    }

    @Test
    void whatLiesThereOfOneThatWasAbandonedIsDeleted() throws Exception {
        open(OLD, new LogStore.Opening(PartitionImage.UNASSIGNED, true));
        ((OpenedLog.Ready) opened.getFirst()).log().close(true);
        store = restarted();
        store.recovered().recoverAll();
        LogStore.Opening asked = new LogStore.Opening(PartitionImage.UNASSIGNED, true);
        LogStore.Leaving leaving = store.leaving(OLD, TOPIC);
        open(OLD, asked);
        store.abandon(leaving, asked);
        control.run();
        assertFalse(Files.exists(log()));
        assertEquals(List.of(), store.recovered().takeUnclaimed());
        assertEquals(1, opened.size());
    }

    @Test
    void aNewPartitionKnowsNothingOfAnOldOneOfItsNameNotEvenAfterACrash() throws Exception {
        open(OLD, new LogStore.Opening(PartitionImage.UNASSIGNED, true));
        store.checkpoints().note(List.of(new LogCheckpoint(TOPIC, 0, 10, 10, 5, 7)));
        store.delete(store.leaving(OLD, TOPIC));
        control.run();
        store = restarted();
        open(NEW, new LogStore.Opening(PartitionImage.UNASSIGNED, true));
        assertEquals(0, ((OpenedLog.Ready) opened.getLast()).highWatermark());

        LogDirectory afterACrash = LogDirectory.scan(disk, directory, ID);
        CheckpointFile.Partition at = new CheckpointFile.Partition(TOPIC, 0);
        assertEquals(0, afterACrash.watermark(at));
        assertEquals(0, afterACrash.recoveryPoint(at));
        assertEquals(0, afterACrash.logStart(at));
        assertEquals(0, afterACrash.openInfo(at).cleanedTo());
    }

    /** Two writers of one file took each other's half away, which looked like a failed disk. */
    @Test
    void theLastCheckpointWaitsForTheOneThatIsBeingWritten() throws Exception {
        open(OLD, new LogStore.Opening(PartitionImage.UNASSIGNED, true));
        stalled = true;
        store.checkpoints().note(List.of(new LogCheckpoint(TOPIC, 0, 10, 10, 0, 0)));
        boolean[] ended = {false};
        store.checkpoints().end(List.of(new LogCheckpoint(TOPIC, 0, 20, 20, 0, 0)), 1, () -> ended[0] = true);
        store.checkpoints().note(List.of(new LogCheckpoint(TOPIC, 0, 15, 15, 0, 0)));
        assertEquals(1, waiting.size());
        waiting.removeFirst().run();
        control.run();
        assertEquals(1, waiting.size());
        waiting.removeFirst().run();
        control.run();
        assertTrue(ended[0]);
        assertEquals(List.of(), waiting);
        LogDirectory next = LogDirectory.scan(disk, directory, ID);
        assertTrue(next.wasCleanShutdown());
        assertEquals(20, next.watermark(new CheckpointFile.Partition(TOPIC, 0)));
    }

    /** An older controller let such topics be created; deleting one destroyed the cluster. */
    @Test
    void theControllersLogIsNeverTakenForAReplica() throws Exception {
        Path metadata = Files.createDirectory(directory.resolve("__cluster_metadata-0"));
        Files.writeString(metadata.resolve("00000000000000000001.raft"), "all there is");
        for (String name : List.of("__cluster_metadata", "../outside", "a\u0000b")) {
            store.open(
                    OLD, name, LogConfig.DEFAULT, new LogStore.Opening(PartitionImage.UNASSIGNED, true), opened::add);
            control.run();
            assertInstanceOf(OpenedLog.Failed.class, opened.getLast());
            store.delete(store.leaving(OLD, name));
            control.run();
        }
        assertEquals("all there is", Files.readString(metadata.resolve("00000000000000000001.raft")));
        assertFalse(Files.exists(directory.resolveSibling("outside-0")));
    }

    @Test
    void oneThatIsBeingOpenedIsNotAbandoned() {
        LogStore.Opening asked = new LogStore.Opening(PartitionImage.UNASSIGNED, true);
        open(OLD, asked);
        LogStore.Leaving leaving = store.leaving(OLD, TOPIC);
        store.abandon(leaving, asked);
        open(NEW, new LogStore.Opening(PartitionImage.UNASSIGNED, true));
        assertEquals(1, opened.size(), "the new one waits until the old one is deleted");
        store.delete(leaving);
        control.run();
        assertEquals(2, opened.size());
    }

    /** The broker ended itself: its log was gone while it was still being flushed. */
    @Test
    void aPartitionThatCameBackAndLeftAgainDoesNotDeleteWhatWasHereBeforeIt() {
        open(OLD, new LogStore.Opening(PartitionImage.UNASSIGNED, true));
        LogStore.Leaving first = store.leaving(OLD, TOPIC);
        LogStore.Opening again = new LogStore.Opening(PartitionImage.UNASSIGNED, true);
        open(OLD, again);
        LogStore.Leaving second = store.leaving(OLD, TOPIC);
        store.abandon(second, again);
        control.run();
        assertTrue(Files.exists(log()), "its user has not closed it");
        store.delete(first);
        control.run();
        assertFalse(Files.exists(log()));
        open(NEW, new LogStore.Opening(PartitionImage.UNASSIGNED, true));
        assertEquals(2, opened.size());
    }
}
