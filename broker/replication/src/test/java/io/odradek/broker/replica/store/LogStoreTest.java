package io.odradek.broker.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.metadata.FakeTransport;
import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.support.ManualShard;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.Disk;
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
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the orders of opening and deleting that races between a partition's event loop and the control event loop can
 * produce.
 */
class LogStoreTest {
    private static final String TOPIC = "orders";
    private static final UUID ID = new UUID(7, 7);
    private static final PartitionKey OLD = new PartitionKey(UUID.randomUUID(), 0);
    private static final PartitionKey NEW = new PartitionKey(UUID.randomUUID(), 0);

    private static final JournalConfig NO_JOURNAL = new JournalConfig(0, 1);

    @TempDir
    private Path directory;

    private final ManualShard control = new ManualShard();
    private final NioDisk disk = new NioDisk();
    private final List<LogOpenResult> opened = new ArrayList<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean stalled;
    private LogStore store;

    @BeforeEach
    void start() throws IOException {
        store = restarted();
    }

    private LogStore restarted() throws IOException {
        List<LogDirectory> directories = List.of(LogDirectory.scan(disk, directory, ID));
        LogDirFailureHandler failures =
                new LogDirFailureHandler(directories, _ -> false, control, (_, callback) -> callback.run(), reason -> {
                    throw new AssertionError(reason);
                });
        return new LogStore(
                disk,
                new LogDirectories(directories, failures),
                new LogDirAssignments(directories, false),
                new LogDirAssignmentReporter(new FakeTransport(), control, 1, () -> -1),
                control,
                new LogDirThreads(control, work -> {
                    if (stalled) {
                        waiting.add(work);
                    } else {
                        work.run();
                    }
                }));
    }

    private void open(PartitionKey key, LogStore.OpenRequest request) {
        store.open(key, TOPIC, LogConfig.DEFAULT, request, opened::add);
        control.run();
    }

    private Path log() {
        return directory.resolve(TOPIC + "-0");
    }

    private LogDirectory logDir() {
        return store.directories().all().getFirst();
    }

    @Test
    void aThousandNewLogsLeaveThreadsForFlushes() {
        stalled = true;
        for (int i = 0; i < 1_000; i++) {
            open(new PartitionKey(NEW.topicId(), i), new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0));
        }
        assertEquals(4, waiting.size());
    }

    /** Leaves the logs 0 to 9 of each topic as a killed process does, and starts again with stalled I/O threads. */
    private void crashWithLogsOf(String... topics) throws IOException {
        for (String topic : topics) {
            for (int i = 0; i < 10; i++) {
                open(topic, i);
                ((LogOpenResult.Ready) opened.removeLast()).log().close(false);
            }
        }
        disk.open(directory.resolve(Journal.NAME), Disk.Mode.CREATE).close();
        store = restarted();
        stalled = true;
        store.startup().start(new JournalConfig(1 << 20, 1), Durability.SYNC);
        control.run();
    }

    private void open(String topic, int partition) {
        store.open(
                new PartitionKey(new UUID(1, topic.hashCode()), partition),
                topic,
                LogConfig.DEFAULT,
                new LogStore.OpenRequest(PartitionImage.UNASSIGNED, false, 0),
                opened::add);
        control.run();
    }

    private void runIoTasks(int count) {
        for (int i = 0; i < count; i++) {
            waiting.removeFirst().run();
            control.run();
        }
    }

    private List<String> openedNames() {
        return opened.stream()
                .map(result -> ((LogOpenResult.Ready) result)
                        .log()
                        .directory()
                        .getFileName()
                        .toString())
                .toList();
    }

    @Test
    void logsAreHandedOverOnceRecoveredAndInOrderOfPriority() throws Exception {
        crashWithLogsOf("a", "b", "c");
        for (String topic : List.of("a", "b", "c")) {
            for (int i = 0; i < 10; i++) {
                open(topic, i);
            }
        }
        assertEquals(4, waiting.size());
        store.startup().prioritize("b", 3, RecoveryPriority.LEADERLESS);
        store.startup().onTopicRequested("c");
        store.startup().prioritize("b", 7, RecoveryPriority.BLOCKING);
        control.run();
        assertEquals(List.of(), opened);

        runIoTasks(5);
        assertEquals(List.of("a-0", "a-1", "a-2", "a-3", "b-7"), openedNames());
        assertEquals(25, store.startup().remaining());

        runIoTasks(24);
        assertTrue(Files.exists(directory.resolve(Journal.NAME)), "one log may still need the journal");
        runIoTasks(2);
        assertFalse(Files.exists(directory.resolve(Journal.NAME)));
        assertEquals(List.of("c-0", "c-1"), openedNames().subList(5, 7));
        assertEquals(List.of("c-9", "b-3", "a-4"), openedNames().subList(14, 17));
        assertEquals(30, opened.size());
        assertFalse(store.startup().hasUnrecoveredLogs(logDir()));
    }

    @Test
    void aShutdownDuringRecoveryWaitsForTheLogsInFlightAndLeavesTheRestToTheNextStart() throws Exception {
        crashWithLogsOf("a");
        open("a", 0);
        var stopped = new AtomicBoolean();
        store.startup().stop(logDir(), () -> stopped.set(true));
        runIoTasks(3);
        assertFalse(stopped.get());
        runIoTasks(1);
        assertTrue(stopped.get());
        assertEquals(List.of(), waiting);
        assertEquals(List.of(), opened);
        assertEquals(4, store.recovered().takeUnclaimed(logDir()).size());
        assertTrue(store.startup().hasUnrecoveredLogs(logDir()));
        JournalManager.close(logDir(), true);
        assertTrue(Files.exists(directory.resolve(Journal.NAME)));
    }

    @Test
    void aRequestThatArrivesDuringTheShutdownOpensNothing() throws Exception {
        crashWithLogsOf("a");
        runIoTasks(11);
        store.startup().stop(logDir(), () -> {});
        store.stopOpening();
        open("a", 0);
        assertEquals(10, store.recovered().takeUnclaimed(logDir()).size());
        open("a", 1);
        assertEquals(List.of(), waiting);
        assertEquals(List.of(), opened);
    }

    @Test
    void theJournalIsKeptForALogThatCannotBeOpened() throws Exception {
        var config = new JournalConfig(1 << 20, 1);
        store.startup().start(config, Durability.SYNC);
        open(OLD, new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0));
        PartitionLog written = ((LogOpenResult.Ready) opened.getFirst()).log();
        for (int i = 0; i < 3; i++) {
            written.appendAsLeader(new BatchBuilder().add(1, null, null).build(), 0, 0);
            FlushTask task = written.beginFlush();
            Journal journal = task.journal();
            if (journal != null) {
                store.journals().flush(journal, List.of(task), () -> 0, () -> {});
            } else {
                task.run();
            }
            written.completeFlush(task);
        }
        long first = written.sizeInBytes() / 3;
        written.close(false);
        JournalManager.close(logDir(), false);
        // Simulates a power failure, and an obstacle that prevents the log from being opened.
        try (var segment = FileChannel.open(log().resolve("00000000000000000000.log"), StandardOpenOption.WRITE)) {
            segment.truncate(first);
        }
        Path obstacle = Files.createDirectories(log().resolve("in-the-way.tmp/below"));

        store = restarted();
        store.startup().start(config, Durability.SYNC);
        control.run();
        assertEquals(List.of(), store.recovered().takeUnclaimed(logDir()));
        JournalManager.close(logDir(), true);

        Files.delete(obstacle);
        store = restarted();
        store.startup().start(config, Durability.SYNC);
        control.run();
        assertFalse(Files.exists(directory.resolve(Journal.NAME)));
        PartitionLog recovered = store.recovered().takeUnclaimed(logDir()).getFirst();
        assertEquals(3, recovered.logEndOffset());
        recovered.close(true);
    }

    @Test
    void partitionRemovedBeforeItsLogWasOpenedDoesNotBlockItsSuccessor() {
        LogStore.OpenRequest old = new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0);
        LogStore.Removal removal = store.beginRemoval(OLD, TOPIC);
        open(OLD, old);
        assertEquals(List.of(), opened);
        open(NEW, new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0));
        assertEquals(List.of(), opened);
        store.abandon(removal, old);
        control.run();
        assertEquals(1, opened.size());
        assertInstanceOf(LogOpenResult.Ready.class, opened.getFirst());
        assertTrue(Files.exists(log()));
    }

    @Test
    void existingLogOfAnAbandonedOpenIsDeleted() throws Exception {
        open(OLD, new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0));
        ((LogOpenResult.Ready) opened.getFirst()).log().close(true);
        store = restarted();
        store.startup().start(NO_JOURNAL, Durability.SYNC);
        control.run();
        LogStore.OpenRequest request = new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0);
        LogStore.Removal removal = store.beginRemoval(OLD, TOPIC);
        open(OLD, request);
        store.abandon(removal, request);
        control.run();
        assertFalse(Files.exists(log()));
        assertEquals(List.of(), store.recovered().takeUnclaimed(logDir()));
        assertEquals(1, opened.size());
    }

    @Test
    void newPartitionInheritsNoCheckpointsOfItsNameEvenAfterACrash() throws Exception {
        open(OLD, new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0));
        store.checkpoints().update(List.of(new LogCheckpoint(TOPIC, 0, 10, 10, 5, 7)));
        store.delete(store.beginRemoval(OLD, TOPIC));
        control.run();
        store = restarted();
        open(NEW, new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0));
        assertEquals(0, ((LogOpenResult.Ready) opened.getLast()).highWatermark());

        LogDirectory afterACrash = LogDirectory.scan(disk, directory, ID);
        CheckpointFile.Partition partition = new CheckpointFile.Partition(TOPIC, 0);
        assertEquals(0, afterACrash.watermark(partition));
        assertEquals(0, afterACrash.recoveryPoint(partition));
        assertEquals(0, afterACrash.openInfo(partition).logStartOffset());
        assertEquals(0, afterACrash.openInfo(partition).cleanedTo());
    }

    /** Two concurrent writers of one file would remove each other's temporary file, which looks like a disk failure. */
    @Test
    void theLastCheckpointWaitsForTheOneThatIsBeingWritten() throws Exception {
        open(OLD, new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0));
        stalled = true;
        store.checkpoints().update(List.of(new LogCheckpoint(TOPIC, 0, 10, 10, 0, 0)));
        boolean[] ended = {false};
        store.checkpoints()
                .close(logDir(), List.of(new LogCheckpoint(TOPIC, 0, 20, 20, 0, 0)), 1, () -> ended[0] = true);
        store.checkpoints().update(List.of(new LogCheckpoint(TOPIC, 0, 15, 15, 0, 0)));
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

    /** Older controllers allowed such topics to be created; deleting one must not destroy the metadata log. */
    @Test
    void metadataLogIsNeverTreatedAsAReplica() throws Exception {
        Path metadata = Files.createDirectory(directory.resolve("__cluster_metadata-0"));
        Files.writeString(metadata.resolve("00000000000000000001.raft"), "all there is");
        for (String name : List.of("__cluster_metadata", "../outside", "a\u0000b")) {
            store.open(
                    OLD,
                    name,
                    LogConfig.DEFAULT,
                    new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0),
                    opened::add);
            control.run();
            assertInstanceOf(LogOpenResult.Failed.class, opened.getLast());
            store.delete(store.beginRemoval(OLD, name));
            control.run();
        }
        assertEquals("all there is", Files.readString(metadata.resolve("00000000000000000001.raft")));
        assertFalse(Files.exists(directory.resolveSibling("outside-0")));
    }

    @Test
    void openThatHasStartedIsNotAbandoned() {
        LogStore.OpenRequest request = new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0);
        open(OLD, request);
        LogStore.Removal removal = store.beginRemoval(OLD, TOPIC);
        store.abandon(removal, request);
        open(NEW, new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0));
        assertEquals(1, opened.size(), "the new one waits until the old one is deleted");
        store.delete(removal);
        control.run();
        assertEquals(2, opened.size());
    }

    /** Deleting a log that is still being flushed would stop the broker. */
    @Test
    void secondRemovalDoesNotDeleteALogThatIsStillInUse() {
        open(OLD, new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0));
        LogStore.Removal first = store.beginRemoval(OLD, TOPIC);
        LogStore.OpenRequest again = new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0);
        open(OLD, again);
        LogStore.Removal second = store.beginRemoval(OLD, TOPIC);
        store.abandon(second, again);
        control.run();
        assertTrue(Files.exists(log()), "its user has not closed it");
        store.delete(first);
        control.run();
        assertFalse(Files.exists(log()));
        open(NEW, new LogStore.OpenRequest(PartitionImage.UNASSIGNED, true, 0));
        assertEquals(2, opened.size());
    }
}
