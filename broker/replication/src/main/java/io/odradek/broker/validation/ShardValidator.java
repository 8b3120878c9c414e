package io.odradek.broker.validation;

import io.odradek.broker.replica.stats.ValidationCounts.Obstacle;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Validates the produced batches of one event loop concurrently, on the validation threads. Confined to that loop. */
public final class ShardValidator {
    private final Shard loop;
    private final SchemaValidation shared;

    /** The jobs of this event-loop iteration. They are submitted together, because each wake-up costs more than a job. */
    private final List<Job> unsubmitted = new ArrayList<>();

    public ShardValidator(Shard loop, SchemaValidation shared) {
        this.loop = loop;
        this.shared = shared;
    }

    /**
     * @param callback runs on the event loop, never within this call
     * @return releases the memory that the outcome retains; run it once that has been used
     */
    public Runnable validate(ValidationRequest request, Consumer<ValidationOutcome> callback) {
        Job job = new Job(request, callback);
        if (shared.validator() == null) {
            job.awaitRegistry();
        } else {
            submit(job);
        }
        return job.validation::releaseMemory;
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

    /** Moves one {@link BatchValidation} between the validation threads and this event loop. */
    private final class Job implements FairScheduler.Task {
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
            } else {
                callback.accept(outcome);
            }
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
