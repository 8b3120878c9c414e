package io.odradek.broker.validation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs resumable tasks on a few threads, in round-robin time slices by topic. One topic never occupies all threads, so
 * even a record that overruns its slice does not block the other topics. Each task belongs to an in-flight request, so the
 * socket server's limits bound their number. Thread-safe by one lock.
 */
final class FairScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(FairScheduler.class);

    static final long SLICE_NANOS = 2_000_000;

    interface Task {
        String topic();

        /** Makes some progress, and stops soon after {@code untilNanos}. Returns false to be resumed. Must not throw. */
        boolean run(long untilNanos);

        /** Called at the end of the slice in which it finished, so that several tasks cost their event loop one wake-up. */
        void onFinished();
    }

    private static final class TopicQueue {
        final String topic;
        final ArrayDeque<Task> tasks = new ArrayDeque<>();
        int running;
        boolean isReady;

        TopicQueue(String topic) {
            this.topic = topic;
        }
    }

    private final Executor pool;
    private final int threads;
    private final LongSupplier clock;
    private final Map<String, TopicQueue> topics = new HashMap<>();
    private final ArrayDeque<TopicQueue> ready = new ArrayDeque<>();
    private int workers;
    private int busyWorkers;

    FairScheduler(Executor pool, int threads, LongSupplier clock) {
        this.pool = pool;
        this.threads = threads;
        this.clock = clock;
    }

    void submit(List<? extends Task> tasks) {
        synchronized (this) {
            for (Task task : tasks) {
                TopicQueue queue = topics.computeIfAbsent(task.topic(), TopicQueue::new);
                queue.tasks.add(task);
                offer(queue);
            }
        }
        startWorkers();
    }

    private void offer(TopicQueue queue) {
        if (!queue.isReady && !queue.tasks.isEmpty() && queue.running < threads - 1) {
            queue.isReady = true;
            ready.add(queue);
        }
    }

    private void startWorkers() {
        int missing;
        synchronized (this) {
            missing = Math.max(0, Math.min(threads, busyWorkers + ready.size()) - workers);
            workers += missing;
        }
        for (int i = 0; i < missing; i++) {
            pool.execute(this::work);
        }
    }

    private void work() {
        List<Task> finished = new ArrayList<>();
        for (TopicQueue queue = nextTopic(null); queue != null; queue = nextTopic(queue)) {
            long untilNanos = clock.getAsLong() + SLICE_NANOS;
            @Nullable Task task = nextTask(queue, null, true);
            startWorkers();
            while (task != null) {
                boolean done = task.run(untilNanos);
                if (done) {
                    finished.add(task);
                }
                task = nextTask(queue, done ? null : task, clock.getAsLong() - untilNanos < 0);
            }
            finished.forEach(FairScheduler::report);
            finished.clear();
        }
    }

    private static void report(Task task) {
        try {
            task.onFinished();
        } catch (RuntimeException e) {
            LOG.debug("Dropped a validation result, because its event loop has stopped", e);
        }
    }

    /** Ends the slice of {@code previous}. After null, the worker must exit. */
    private synchronized @Nullable TopicQueue nextTopic(@Nullable TopicQueue previous) {
        if (previous != null) {
            busyWorkers--;
            previous.running--;
            offer(previous);
            if (previous.running == 0 && !previous.isReady) {
                topics.remove(previous.topic);
            }
        }
        @Nullable TopicQueue queue = ready.poll();
        if (queue == null) {
            workers--;
        } else {
            busyWorkers++;
            queue.running++;
            queue.isReady = false;
        }
        return queue;
    }

    private synchronized @Nullable Task nextTask(TopicQueue queue, @Nullable Task paused, boolean hasTime) {
        if (paused != null) {
            queue.tasks.add(paused);
        }
        @Nullable Task task = hasTime ? queue.tasks.poll() : null;
        offer(queue);
        return task;
    }
}
