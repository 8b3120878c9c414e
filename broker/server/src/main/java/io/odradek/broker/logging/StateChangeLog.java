package io.odradek.broker.logging;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySink;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;

/**
 * The node's one emitter of state changes: passes each to the history, and logs it on a thread of its own. A caller only
 * enqueues, so neither a large batch nor a slow appender delays an event loop. Thread-safe.
 *
 * <p>A metadata batch that is older than this process is not logged: it is being replayed, or it happened while the node
 * was down.
 */
public final class StateChangeLog implements HistorySink, AutoCloseable {
    /** Bounds the queue's memory, in events and metadata records. A larger batch is accepted if the queue is short. */
    static final int QUEUED_MAX = 50_000;

    /** So that events with long group ids count for more. */
    private static final int CHARS_PER_UNIT = 200;

    /** The events of a larger batch are derived only after a delay, so that a failover has the CPUs to itself. */
    private static final int LARGE_BATCH_RECORDS = 500;

    private static final long LARGE_BATCH_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long CLOSE_TIMEOUT_MS = 1_000;
    private static final Entry END = new Entry(List::of, HistoryEvent.NONE, 0);

    private record Entry(Supplier<List<HistoryEvent>> events, long metadataOffset, int weight) {}

    private final HistorySink history;
    private final ILoggerFactory loggers;
    private final long startMs;
    private final BlockingQueue<Entry> queue = new LinkedBlockingQueue<>();
    private final AtomicLong queued = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    /** @param startMs the wall-clock time at which the node started */
    public StateChangeLog(HistorySink history, ILoggerFactory loggers, long startMs) {
        this.history = history;
        this.loggers = loggers;
        this.startMs = startMs;
    }

    /** Occupies one thread of {@code executor} until {@link #close}. Events are queued until that thread runs. */
    public void start(Executor executor) {
        executor.execute(this::run);
    }

    @Override
    public void record(HistoryEvent event) {
        history.record(event);
        int chars = event.subject().name().length()
                + event.oldValue().length()
                + event.newValue().length()
                + event.detail().length();
        enqueue(new Entry(() -> List.of(event), HistoryEvent.NONE, 1 + chars / CHARS_PER_UNIT));
    }

    @Override
    public void recordMetadata(MetadataChange change) {
        if (change.timeMs() < startMs) {
            history.recordMetadata(change);
            return;
        }
        long delayNanos = change.recordCount() > LARGE_BATCH_RECORDS ? LARGE_BATCH_DELAY_NANOS : 0;
        Supplier<List<HistoryEvent>> events = new DerivedOnce(change.events(), System.nanoTime() + delayNanos);
        history.recordMetadata(new MetadataChange(
                change.previousOffset(), change.offset(), change.timeMs(), change.recordCount(), events));
        enqueue(new Entry(events, change.offset(), 1 + change.recordCount()));
    }

    @Override
    public void recordMetadataSnapshot(long offset) {
        history.recordMetadataSnapshot(offset);
    }

    private void enqueue(Entry entry) {
        if (queued.get() >= QUEUED_MAX) {
            dropped.incrementAndGet();
            return;
        }
        queued.addAndGet(entry.weight());
        queue.add(entry);
    }

    private void run() {
        try {
            EventLoggers.allNames().forEach(loggers::getLogger);
            EventWriter writer = new EventWriter(loggers, System.nanoTime());
            while (writeNext(writer)) {
                if (writer.nanosUntilSummaries(System.nanoTime()) <= 0) {
                    writer.writeSummaries(System.nanoTime());
                }
            }
            writer.writeSummaries(System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            ended.countDown();
        }
    }

    /** Returns false at the end. */
    @SuppressWarnings("CatchingUnchecked") // One batch must not end the logging of all later ones.
    private boolean writeNext(EventWriter writer) throws InterruptedException {
        @Nullable Entry entry = queue.poll(writer.nanosUntilSummaries(System.nanoTime()), TimeUnit.NANOSECONDS);
        if (entry == null) {
            return true;
        }
        try {
            writer.write(entry.events().get(), entry.metadataOffset(), System.nanoTime(), System.currentTimeMillis());
        } catch (RuntimeException e) {
            loggers.getLogger(EventLoggers.STATE_CHANGE).error("Failed to log a state change; this is a bug.", e);
        }
        if (queued.addAndGet(-entry.weight()) == 0 && dropped.get() > 0) {
            loggers.getLogger(EventLoggers.STATE_CHANGE)
                    .warn(
                            "Dropped {} state changes because the log was too slow; see kafka-explain.sh --history",
                            dropped.getAndSet(0));
        }
        return !entry.equals(END);
    }

    /** Writes the queued events and the summaries, and waits for that for at most 1 s. Leaves the history open. */
    @Override
    public void close() {
        closing.countDown();
        queue.add(END);
        try {
            var _ = ended.await(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Shares one derivation between the logging thread and the history's. */
    private final class DerivedOnce implements Supplier<List<HistoryEvent>> {
        private final Supplier<List<HistoryEvent>> derive;
        private final long notBeforeNanos;
        private @Nullable List<HistoryEvent> events;

        DerivedOnce(Supplier<List<HistoryEvent>> derive, long notBeforeNanos) {
            this.derive = derive;
            this.notBeforeNanos = notBeforeNanos;
        }

        @Override
        public synchronized List<HistoryEvent> get() {
            if (events == null) {
                awaitDelay();
                events = derive.get();
            }
            return events;
        }

        private void awaitDelay() {
            try {
                var _ = closing.await(notBeforeNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
