package io.odradek.broker.validation;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.validation.SchemaValidation.ValidationLimits;
import io.odradek.common.schemas.validation.RecordValidator;
import io.odradek.common.schemas.validation.RegistryBusyException;
import io.odradek.common.schemas.validation.SchemaCheck;
import io.odradek.common.schemas.validation.SchemaRule;
import io.odradek.common.schemas.validation.Violation;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.Packing;
import io.odradek.log.shard.Shard;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ShardValidator} in one thread with virtual time. Its validator reads a field, or else its header, as text:
 * {@code bad...} is invalid, {@code id...} must be registered, {@code slow} takes 1 ms, and {@code crash} throws.
 */
final class ValidationHarness implements Shard, RecordValidator {
    static final long MS = 1_000_000;

    private record Task(long atNanos, long number, Runnable work) {}

    /** The schemas of the cluster, and those that this node has read. */
    final Set<String> registered = new HashSet<>();

    private final Set<String> known = new HashSet<>();
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));
    final SchemaValidation shared;
    private final ShardValidator validator;
    final List<String> checked = new ArrayList<>();
    BatchRules rules = BatchRules.DEFAULT;
    Packing packing = Packing.AS_SENT;
    long timeoutNanos = 30_000 * MS;
    boolean registryHangs;
    int catchUps;
    long retainedBytesPeak;
    private long nowNanos;
    private long numbers;

    ValidationHarness(ValidationLimits limits) {
        shared = new SchemaValidation(
                this, this::execute, limits, this::nanoTime, () -> CompletableFuture.completedFuture(this));
        validator = new ShardValidator(this, shared);
    }

    CompletableFuture<ValidationOutcome> submit(String topic, TopicValidation validation, ByteBuffer records) {
        var outcome = new CompletableFuture<ValidationOutcome>();
        Runnable release = validator.validate(
                new ValidationRequest(key(topic), topic, validation, rules, packing, records, timeoutNanos),
                outcome::complete);
        return outcome.whenComplete((_, _) -> release.run());
    }

    private static PartitionKey key(String topic) {
        return new PartitionKey(new UUID(1, topic.hashCode()), 0);
    }

    <T> T await(CompletableFuture<T> result) {
        while (!result.isDone()) {
            step();
        }
        return result.join();
    }

    void run(long nanos) {
        var elapsed = new CompletableFuture<Boolean>();
        var _ = schedule(() -> elapsed.complete(true), nanos);
        await(elapsed);
    }

    private void step() {
        Task task = tasks.remove();
        nowNanos = Math.max(nowNanos, task.atNanos);
        task.work.run();
    }

    @Override
    public CompletableFuture<Void> catchUp() {
        catchUps++;
        var done = new CompletableFuture<Void>();
        Set<String> committed = Set.copyOf(registered);
        if (!registryHangs) {
            var _ = schedule(
                    () -> {
                        known.addAll(committed);
                        done.complete(null);
                    },
                    MS);
        }
        return done;
    }

    @Override
    public SchemaCheck newCheck(String topic, SchemaRule rule) {
        return (records, at, length, headerAt, headerLength) -> check(StandardCharsets.UTF_8
                .decode(headerLength < 0 ? records.slice(at, length) : records.slice(headerAt, headerLength))
                .toString());
    }

    private @Nullable Violation check(String text) {
        checked.add(text);
        retainedBytesPeak = Math.max(retainedBytesPeak, shared.retainedBytes());
        nowNanos += text.equals("slow") ? MS : 0;
        if (text.equals("busy")) {
            throw new RegistryBusyException(new IllegalStateException("busy"));
        }
        if (text.equals("crash")) {
            throw new StackOverflowError("crash");
        }
        if (text.startsWith("id") && !known.contains(text)) {
            return new Violation(Violation.Reason.UNKNOWN_SCHEMA, text);
        }
        return text.startsWith("bad") ? new Violation(Violation.Reason.INVALID_PAYLOAD, text) : null;
    }

    @Override
    public void execute(Runnable task) {
        var _ = schedule(task, 0);
    }

    @Override
    public Timer schedule(Runnable work, long delayNanos) {
        Task task = new Task(nowNanos + delayNanos, numbers++, work);
        tasks.add(task);
        return () -> tasks.remove(task);
    }

    @Override
    public long nanoTime() {
        return nowNanos;
    }

    @Override
    public long wallClockMs() {
        return nowNanos / MS;
    }

    @Override
    public boolean inShard() {
        return true;
    }
}
