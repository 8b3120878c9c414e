package io.odradek.broker.validation;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.stats.ValidationCounts.Obstacle;
import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Validates produced batches concurrently, and delivers their outcomes in arrival order for each partition. A callback
 * never runs within the call that queued it. Confined to its event loop.
 */
public final class ValidationQueue {
    private static final class Entry {
        /** Null until its validation is done. */
        @Nullable
        Runnable delivery;
    }

    private final Shard loop;
    private final SchemaValidation shared;
    private final Map<PartitionKey, ArrayDeque<Entry>> queues = new HashMap<>();

    /** The jobs of this event-loop iteration. They are submitted together, because each wake-up costs more than a job. */
    private final List<Job> unsubmitted = new ArrayList<>();

    public ValidationQueue(Shard loop, SchemaValidation shared) {
        this.loop = loop;
        this.shared = shared;
    }

    /** Whether a write to the partition must queue behind batches that are being validated. */
    public boolean hasWaiting(PartitionKey key) {
        return !queues.isEmpty() && queues.containsKey(key);
    }

    /** Runs {@code write} after the partition's waiting batches, of which there must be some. */
    public void runAfterWaiting(PartitionKey key, Runnable write) {
        Entry entry = new Entry();
        entry.delivery = write;
        Objects.requireNonNull(queues.get(key)).add(entry);
    }

    public void validate(ValidationRequest request, Consumer<ValidationOutcome> callback) {
        Job job = new Job(request, callback);
        queues.computeIfAbsent(request.key(), _ -> new ArrayDeque<>(4)).add(job.entry);
        if (shared.validator() == null) {
            job.awaitRegistry();
        } else {
            submit(job);
        }
    }

    private void submit(Job job) {
        unsubmitted.add(job);
        if (unsubmitted.size() == 1) {
            loop.execute(() -> {
                shared.scheduler().submit(unsubmitted);
                unsubmitted.clear();
            });
        }
    }

    private void deliver(PartitionKey key) {
        @Nullable ArrayDeque<Entry> queue = queues.get(key);
        while (queue != null && !queue.isEmpty() && queue.element().delivery != null) {
            Runnable delivery = Objects.requireNonNull(queue.remove().delivery);
            if (queue.isEmpty()) {
                queues.remove(key);
            }
            delivery.run();
        }
    }

    /** Moves one {@link BatchValidation} between the validation threads and this event loop. */
    private final class Job implements FairScheduler.Task {
        final Entry entry = new Entry();
        private final ValidationRequest request;
        private final Consumer<ValidationOutcome> callback;
        private final BatchValidation validation;
        private final long deadlineNanos;
        private boolean awaitsRegistry;

        Job(ValidationRequest request, Consumer<ValidationOutcome> callback) {
            this.request = request;
            this.callback = callback;
            this.validation = new BatchValidation(shared, request, loop.wallClockMs());
            this.deadlineNanos = shared.nanoTime() + request.timeoutNanos();
        }

        @Override
        public String topic() {
            return request.topic();
        }

        @Override
        public boolean run(long untilNanos) {
            if (shared.nanoTime() - deadlineNanos < 0) {
                return validation.run(untilNanos) != BatchValidation.Step.PAUSED;
            }
            validation.giveUp(Obstacle.TIMEOUT, "its check did not finish within the request's timeout");
            return true;
        }

        @Override
        public void onFinished() {
            loop.execute(this::proceed);
        }

        private void proceed() {
            @Nullable ValidationOutcome outcome = validation.outcome();
            if (outcome == null) {
                awaitRegistry();
                return;
            }
            entry.delivery = () -> {
                validation.releaseMemory();
                callback.accept(outcome);
            };
            deliver(request.key());
        }

        /** Called at most once. */
        void awaitRegistry() {
            awaitsRegistry = true;
            Shard.Timer timeout = loop.schedule(
                    () -> onRegistry("it was not read within the request's timeout"),
                    Math.max(0, deadlineNanos - shared.nanoTime()));
            shared.catchUp(loop, failure -> {
                timeout.cancel();
                onRegistry(failure);
            });
        }

        private void onRegistry(@Nullable String failure) {
            if (!awaitsRegistry) {
                return;
            }
            awaitsRegistry = false;
            if (failure == null) {
                validation.onCaughtUp();
                submit(this);
            } else {
                validation.giveUp(Obstacle.REGISTRY_UNAVAILABLE, "the schema registry is unavailable: " + failure);
                proceed();
            }
        }
    }
}
