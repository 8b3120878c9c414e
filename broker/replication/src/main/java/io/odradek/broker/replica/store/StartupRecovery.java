package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.log.journal.JournalConfig;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.shard.Shard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Opens and recovers the logs that were found at startup, while the broker registers and serves those that are done.
 * Each log's name is held in the {@link PartitionTaskSerializer} until then. So its replica is not hosted yet, and
 * neither reports to the controller nor fetches, which keeps it from being elected or joining the ISR. Confined to the
 * control event loop unless noted; logs are opened on I/O threads.
 */
public final class StartupRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(StartupRecovery.class);

    /** In each log directory: half of its default number of I/O threads, so that the fsyncs of the open logs find a free one. */
    private static final int MAX_CONCURRENT = 4;

    /** Opened logs are released in groups, because each release costs an election or ISR change in the metadata log. */
    private static final long RELEASE_NANOS = 200_000_000;

    private static final long JOURNAL_RETRY_NANOS = 10_000_000_000L;

    /** The progress in one log directory. */
    private static final class DirectoryState {
        final RecoveryQueue queue = new RecoveryQueue();
        final List<Partition> unreleased = new ArrayList<>();
        int unopened;
        int inFlight;
        boolean journalStarted;
        boolean stopped;

        @Nullable
        Runnable whenStopped;

        /** The logs that could not be opened or written, and so may need the journal's old entries. */
        final List<Path> unfinished = new ArrayList<>();
    }

    private final LogDirectories directories;
    private final PartitionDirOperations partitions;
    private final LogDirAssignments assignments;
    private final PartitionTaskSerializer serializer;
    private final RecoveredLogs recovered;
    private final JournalManager journals;
    private final Shard control;
    private final LogDirThreads io;

    private final Map<LogDirectory, DirectoryState> states = new LinkedHashMap<>();

    private final Set<String> unrequestedTopics = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> allOpened = new CompletableFuture<>();
    private JournalConfig journalConfig = new JournalConfig(0, 0);

    private boolean deferFsync;

    private boolean releaseScheduled;

    private int total;
    private long startNanos;
    private volatile int remaining;

    StartupRecovery(
            LogDirectories directories,
            PartitionDirOperations partitions,
            LogDirAssignments assignments,
            PartitionTaskSerializer serializer,
            RecoveredLogs recovered,
            JournalManager journals,
            Shard control,
            LogDirThreads io) {
        this.directories = directories;
        this.partitions = partitions;
        this.assignments = assignments;
        this.serializer = serializer;
        this.recovered = recovered;
        this.journals = journals;
        this.control = control;
        this.io = io;
    }

    /**
     * Queues every log, and starts each directory's journal as soon as no log needs its old entries. Call it on the
     * starting thread, before anything else uses the logs; it blocks for a few file operations per directory.
     */
    public void start(JournalConfig config, Durability durability) {
        deferFsync = durability == Durability.PAGE_CACHE;
        journalConfig = config;
        startNanos = control.nanoTime();
        for (LogDirectory directory : directories.all()) {
            var state = new DirectoryState();
            states.put(directory, state);
            directory.partitionDir().forEach((partition, found) -> {
                if (!assignments.hasDuplicates(partition) && found.topicId().isPresent()) {
                    serializer.submit(partition, () -> {});
                    state.queue.add(new RecoveryQueue.Entry(
                            directory, partition, found.topicId().get()));
                    unrequestedTopics.add(partition.topic());
                    state.unopened++;
                } else {
                    state.unfinished.add(directory.pathOf(partition));
                }
            });
            total += state.unopened;
            if (state.unopened == 0 || journals.hasNoBacklog(directory)) {
                state.journalStarted = true;
                activateJournal(directory, List.copyOf(state.unfinished), Level.WARN);
            }
        }
        remaining = total;
        if (total > 0) {
            control.execute(() -> {
                logProgressLater();
                states.values().forEach(this::openNext);
            });
        } else {
            allOpened.complete(null);
        }
    }

    /** Completes when every log has been opened, or has failed to open. Thread-safe. */
    public CompletableFuture<Void> allOpened() {
        return allOpened;
    }

    /** The number of logs that are not open yet. Thread-safe. */
    public int remaining() {
        return remaining;
    }

    /** Moves a log forward in the queue, if it is still there. */
    public void prioritize(String topic, int partition, RecoveryPriority priority) {
        if (remaining > 0) {
            states.values().forEach(state -> state.queue.raise(new Partition(topic, partition), priority));
        }
    }

    /** Notes that a client has asked for a topic. Thread-safe. */
    public void onTopicRequested(String topic) {
        if (remaining > 0 && unrequestedTopics.remove(topic)) {
            control.execute(
                    () -> states.values().forEach(state -> state.queue.raiseTopic(topic, RecoveryPriority.REQUESTED)));
        }
    }

    private DirectoryState stateOf(LogDirectory directory) {
        return Objects.requireNonNull(states.get(directory));
    }

    private void openNext(DirectoryState state) {
        while (!state.stopped && state.inFlight < MAX_CONCURRENT && !state.queue.isEmpty()) {
            RecoveryQueue.Entry entry = state.queue.removeFirst();
            OpenInfo info = entry.directory.openInfo(entry.partition);
            long watermark = entry.directory.watermark(entry.partition);
            state.inFlight++;
            io.of(entry.directory.path())
                    .execute(() -> open(entry, deferFsync ? info.withDeferredFsync() : info, watermark));
        }
    }

    /** Runs on an I/O thread. */
    private void open(RecoveryQueue.Entry entry, OpenInfo info, long watermark) {
        LogDirectory directory = entry.directory;
        LogOpenResult result = new LogOpenResult.Offline();
        try {
            if (directory.isOnline()) {
                result = partitions.open(directory, entry.partition, entry.topicId, LogConfig.DEFAULT, info, watermark);
            }
        } catch (RuntimeException e) {
            var cause = new LogException(
                    LogException.Category.BLOCKED,
                    "Cannot open %s: %s".formatted(directory.pathOf(entry.partition), e),
                    e);
            result = new LogOpenResult.Failed(cause, watermark);
            throw e;
        } finally {
            LogOpenResult outcome = result;

            control.execute(() -> onOpened(entry, outcome));
        }
    }

    private void onOpened(RecoveryQueue.Entry entry, LogOpenResult result) {
        DirectoryState state = stateOf(entry.directory);
        recovered.put(entry.partition, entry.topicId, result);
        state.unreleased.add(entry.partition);
        if (!(result instanceof LogOpenResult.Ready ready
                && ready.log().writes().isEmpty())) {
            state.unfinished.add(entry.directory.pathOf(entry.partition));
        }
        if (--state.unopened == 0 && !state.journalStarted) {
            state.journalStarted = true;
            startJournal(entry.directory, state.unfinished, Level.WARN);
        }
        int left = remaining - 1;
        remaining = left;
        if (left == 0) {
            unrequestedTopics.clear();
            LOG.info(
                    "Opened the logs of {} partitions in {} ms.",
                    total,
                    TimeUnit.NANOSECONDS.toMillis(control.nanoTime() - startNanos));
        }
        if (left == 0 || entry.priority() == RecoveryPriority.BLOCKING) {
            release();
        } else if (!releaseScheduled) {
            releaseScheduled = true;
            Shard.Timer _ = control.schedule(
                    () -> {
                        releaseScheduled = false;
                        release();
                    },
                    RELEASE_NANOS);
        }
        if (left == 0) {
            allOpened.complete(null);
        }
        onTaskDone(state);
    }

    private void startJournal(LogDirectory directory, List<Path> unfinished, Level level) {
        stateOf(directory).inFlight++;
        io.of(directory.path()).execute(() -> {
            try {
                activateJournal(directory, unfinished, level);
            } finally {
                control.execute(() -> onTaskDone(stateOf(directory)));
            }
        });
    }

    /** Blocks. */
    private void activateJournal(LogDirectory directory, List<Path> unfinished, Level level) {
        if (!journals.activate(directory, journalConfig, unfinished, level)) {
            control.execute(() -> control.schedule(
                    () -> {
                        if (!stateOf(directory).stopped) {
                            startJournal(directory, unfinished, Level.DEBUG);
                        }
                    },
                    JOURNAL_RETRY_NANOS));
        }
    }

    private void onTaskDone(DirectoryState state) {
        state.inFlight--;
        openNext(state);
        completeStop(state);
    }

    /** After a stop, logs stay unclaimed: the shutdown closes those cleanly, unlike one on its way to an event loop. */
    private void release() {
        for (DirectoryState state : states.values()) {
            if (!state.stopped) {
                List<Partition> names = List.copyOf(state.unreleased);
                state.unreleased.clear();
                names.forEach(serializer::finished);
            }
        }
    }

    private void logProgressLater() {
        Shard.Timer _ = control.schedule(
                () -> {
                    if (states.values().stream().anyMatch(state -> state.unopened > 0 && !state.stopped)) {
                        LOG.info("Recovering logs: {} of {} done.", total - remaining, total);
                        logProgressLater();
                    }
                },
                LogOpenProgressLogger.PROGRESS_NANOS);
    }

    /** Opens no further logs in that directory. {@code callback} runs once none is being opened there. */
    void stop(LogDirectory directory, Runnable callback) {
        DirectoryState state = stateOf(directory);
        state.stopped = true;
        state.whenStopped = callback;
        completeStop(state);
    }

    private static void completeStop(DirectoryState state) {
        @Nullable Runnable callback = state.whenStopped;
        if (callback != null && state.inFlight == 0) {
            state.whenStopped = null;
            callback.run();
        }
    }

    /** Whether a log of a crashed process has not been opened, so that the next start must still recover it. */
    boolean hasUnrecoveredLogs(LogDirectory directory) {
        return stateOf(directory).unopened > 0 && !directory.wasCleanShutdown();
    }
}
