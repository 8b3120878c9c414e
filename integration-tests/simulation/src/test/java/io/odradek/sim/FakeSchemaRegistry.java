package io.odradek.sim;

import io.odradek.broker.validation.SchemaValidation;
import io.odradek.broker.validation.SchemaValidation.ValidationLimits;
import io.odradek.common.schemas.validation.RecordValidator;
import io.odradek.common.schemas.validation.SchemaCheck;
import io.odradek.common.schemas.validation.SchemaRule;
import io.odradek.common.schemas.validation.Violation;
import io.odradek.log.shard.Shard;
import io.odradek.sim.client.RecordId;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Gives a simulated cluster schema validation. A value is a {@link RecordId}, whose writer decides its verdict. Each check
 * takes 1 ms of the time slice, so that most batches are paused and resumed.
 */
final class FakeSchemaRegistry {
    private static final long MS = 1_000_000;

    /** Its records never match their schema. */
    static final int INVALID_WRITER = -1;

    /** Its schema is not registered. */
    static final int UNKNOWN_WRITER = -2;

    /** A broker catches up before its first checks, so these cannot miss a schema. */
    private static final int CHECKS_BEFORE_MISSES = 200;

    private final SplittableRandom random;

    /** The schemas of these writers were registered before their records were sent, and no broker has read them yet. */
    final Set<Integer> unread = new HashSet<>();

    final Set<Integer> deleted = new HashSet<>();
    boolean unavailable;
    long catchUpMsMax = 30;
    int misses;

    /** Restarts the cluster. */
    FakeSchemaRegistry(ScriptedCluster cluster) {
        this.random = cluster.random.split();
        cluster.shutDown(ScriptedCluster.Shutdown.CLEAN_STOP);
        cluster.hosts.forEach(host -> {
            host.setValidation((control, pool) -> {
                Node node = new Node(control);
                return new SchemaValidation(
                        control,
                        pool,
                        new ValidationLimits(2, 1 << 20, 2_000),
                        () -> control.nanoTime() + node.checks * MS,
                        () -> CompletableFuture.completedFuture(node));
            });
            host.start();
        });
        cluster.awaitInSync();
    }

    private final class Node implements RecordValidator {
        private final Shard control;
        private final Set<RecordId> missed = new HashSet<>();
        long checks;

        Node(Shard control) {
            this.control = control;
        }

        @Override
        public CompletableFuture<Void> catchUp() {
            var done = new CompletableFuture<Void>();
            var _ = control.schedule(
                    () -> {
                        if (unavailable) {
                            done.completeExceptionally(new IllegalStateException("_schemas has no leader"));
                        } else {
                            unread.clear();
                            done.complete(null);
                        }
                    },
                    random.nextLong(catchUpMsMax / 2, catchUpMsMax) * MS);
            return done;
        }

        @Override
        public SchemaCheck newCheck(String topic, SchemaRule rule) {
            return (records, at, length, _, _) -> check(records.slice(at, length), at < 12);
        }

        private @Nullable Violation check(ByteBuffer value, boolean isFirstOfBatch) {
            checks++;
            RecordId record = RecordId.read(value);
            if (record.writer() == INVALID_WRITER) {
                return new Violation(Violation.Reason.INVALID_PAYLOAD, "field x is wrong");
            }
            if (deleted.contains(record.writer())) {
                return new Violation(Violation.Reason.DELETED_SCHEMA, "it was deleted");
            }
            // Some batches begin with a schema that was just registered on another node.
            boolean isNew =
                    checks > CHECKS_BEFORE_MISSES && isFirstOfBatch && record.number() % 5 == 0 && missed.add(record);
            misses += isNew ? 1 : 0;
            return isNew || record.writer() == UNKNOWN_WRITER || unread.contains(record.writer())
                    ? new Violation(Violation.Reason.UNKNOWN_SCHEMA, "it is not registered")
                    : null;
        }
    }
}
