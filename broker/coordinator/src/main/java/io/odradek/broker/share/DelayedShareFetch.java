package io.odradek.broker.share;

import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.broker.fetch.LogSlices;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.share.rules.Acknowledgement;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One ShareFetch or ShareAcknowledge request in progress. It completes when its acknowledgements are persisted and it
 * has acquired records or waited long enough. Confined to the session's event loop.
 */
final class DelayedShareFetch {
    /** The maximum wait while a partition has an error, because only the next request retries it. */
    private static final int FAILING_WAIT_MS = 100;

    /** What a request needs from its share session. */
    interface Session extends AcquiringMember {
        /** Removes and returns the partitions that may have records. */
        List<PartitionKey> takeReady();

        /** Marks the partition to be tried by the next request. */
        void ready(PartitionKey partition);

        /**
         * Records the partition's result, and returns whether it is an error that the member's last response did not
         * have.
         */
        boolean isNewError(PartitionKey partition, ErrorCode error);
    }

    private final SharePartitionContext context;
    private final SharePartitionRouter router;
    private final Session session;
    private final ShareCall call;
    private final Consumer<ShareCallResult> done;
    private final Map<PartitionKey, ErrorCode> acknowledged = new LinkedHashMap<>();
    private final Map<PartitionKey, AcquisitionResult> results = new LinkedHashMap<>();
    private AcquireLimits remaining;
    private @Nullable MinBytesWait minBytes;
    private Shard.@Nullable Timer timer;

    /** Counts the acknowledgements that are not yet persisted, the fetch, and the CRC checks of its records. */
    private int outstanding = 1;

    private boolean parked;
    private boolean woken;
    private boolean completeNow;

    DelayedShareFetch(
            SharePartitionContext context,
            SharePartitionRouter router,
            Session session,
            ShareCall call,
            Consumer<ShareCallResult> done) {
        this.context = context;
        this.router = router;
        this.session = session;
        this.call = call;
        this.done = done;
        this.remaining = call.limits();
        this.completeNow = call.waitMs() <= 0;
    }

    void begin() {
        call.acknowledgements().forEach(this::acknowledge);
        if (!call.fetches()) {
            countDown();
        } else if (call.minBytes() > 1 && !completeNow) {
            timer = context.after(call.waitMs(), this::forceComplete);
            minBytes = new MinBytesWait(
                    context.shard(),
                    router,
                    session,
                    call,
                    partition -> checkAccess(partition) == ErrorCode.NONE,
                    this::endMinBytesWait);
            minBytes.measure();
        } else {
            acquireRound();
        }
    }

    private void acknowledge(PartitionKey partition, List<Acknowledgement> acknowledgements) {
        ErrorCode accessError = checkAccess(partition);
        @Nullable List<OffsetSpan<Acknowledgement.Type>> spans = Acknowledgement.spans(acknowledgements);
        if (accessError != ErrorCode.NONE || spans == null) {
            acknowledged.put(partition, accessError == ErrorCode.NONE ? ErrorCode.INVALID_REQUEST : accessError);
            return;
        }
        outstanding++;
        router.on(
                partition,
                part -> part.acknowledge(
                        call.group(),
                        partition,
                        call.member(),
                        spans,
                        error -> onSessionShard(() -> {
                            acknowledged.put(partition, error);
                            countDown();
                        })));
    }

    private ErrorCode checkAccess(PartitionKey partition) {
        @Nullable
        TopicImage topic =
                context.metadata().current().topic(partition.topicId()).orElse(null);
        if (topic == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        if (!call.rights().mayRead(topic.name())) {
            return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        }
        return partition.partition() < 0
                        || partition.partition() >= topic.partitions().size()
                ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                : ErrorCode.NONE;
    }

    /** Signals that a partition may have records; returns whether this request tries to acquire them now. */
    boolean wake() {
        woken = true;
        if (minBytes != null) {
            minBytes.measure();
        }
        if (!parked || !call.connected().getAsBoolean()) {
            return false;
        }
        acquireRound();
        return true;
    }

    /** Stops waiting for records. */
    void forceComplete() {
        completeNow = true;
        if (parked) {
            finishFetch();
        } else {
            endMinBytesWait();
        }
    }

    private void endMinBytesWait() {
        if (minBytes == null) {
            return;
        }
        minBytes.end();
        minBytes = null;
        if (call.connected().getAsBoolean()) {
            acquireRound();
        } else {
            finishFetch();
        }
    }

    private void acquireRound() {
        parked = false;
        woken = false;
        Map<Integer, List<PartitionKey>> byShard = new LinkedHashMap<>();
        for (PartitionKey partition : session.takeReady()) {
            ErrorCode accessError = checkAccess(partition);
            if (accessError == ErrorCode.NONE) {
                byShard.computeIfAbsent(router.indexOf(partition), _ -> new ArrayList<>())
                        .add(partition);
            } else {
                router.on(partition, part -> part.wakeNext(call.group(), partition));
                recordResult(partition, AcquisitionResult.failed(accessError));
            }
        }
        visit(byShard.entrySet().iterator());
    }

    /** Visits the event loops in sequence, because each needs the limits that remain. */
    private void visit(Iterator<Map.Entry<Integer, List<PartitionKey>>> shards) {
        if (!shards.hasNext()) {
            roundEnded();
            return;
        }
        Map.Entry<Integer, List<PartitionKey>> shard = shards.next();
        AcquireLimits limits = remaining;
        router.on(shard.getKey(), part -> {
            Map<PartitionKey, AcquisitionResult> found = part.acquire(call.group(), shard.getValue(), session, limits);
            onSessionShard(() -> {
                shard.getValue().stream()
                        .filter(result -> !found.containsKey(result))
                        .forEach(session::ready);
                found.forEach(this::recordResult);
                visit(shards);
            });
        });
    }

    private void recordResult(PartitionKey partition, AcquisitionResult result) {
        completeNow |= session.isNewError(partition, result.error())
                || !result.acquired().isEmpty();
        remaining = remaining.minus(result.records(), result.bytes());
        if (result.error() == ErrorCode.NONE && result.acquired().isEmpty()) {
            results.remove(partition);
        } else {
            results.put(partition, result);
        }
    }

    private void roundEnded() {
        if (completeNow) {
            finishFetch();
        } else if (woken) {
            acquireRound();
        } else {
            parked = true;
            if (timer == null) {
                timer = context.after(
                        results.isEmpty() ? call.waitMs() : Math.min(call.waitMs(), FAILING_WAIT_MS),
                        this::forceComplete);
            }
        }
    }

    private void finishFetch() {
        parked = false;
        if (timer != null) {
            timer.cancel();
        }
        // Requeued behind the partitions that were not tried.
        results.keySet().forEach(session::ready);
        results.forEach((partition, result) -> {
            if (result.unchecked()) {
                outstanding++;
                context.runOnIoThread(
                        result.slices().isEmpty() ? null : result.slices().getLast(),
                        () -> firstCorruptOffset(result.slices()),
                        offset -> checked(partition, result, offset));
            }
        });
        countDown();
    }

    /** Reads and checks the slices, which also loads them into the page cache. Blocks. */
    private static OptionalLong firstCorruptOffset(List<LogSlice> slices) {
        for (LogSlice slice : slices) {
            try {
                if (slice.validBytes() < slice.sizeInBytes()) {
                    return OptionalLong.of(slice.firstOffset());
                }
            } catch (IOException e) {
                return OptionalLong.of(slice.firstOffset());
            }
        }
        return OptionalLong.empty();
    }

    private void checked(PartitionKey partition, AcquisitionResult result, OptionalLong corruptOffset) {
        if (corruptOffset.isPresent()) {
            result.slices().forEach(LogSlices::close);
            results.put(partition, AcquisitionResult.failed(ErrorCode.KAFKA_STORAGE_ERROR));
            router.on(
                    partition,
                    part -> part.with(
                            call.group(),
                            partition,
                            it -> it.onCorruptBatch(call.member(), result, corruptOffset.getAsLong())));
        }
        countDown();
    }

    private void countDown() {
        if (--outstanding == 0) {
            done.accept(new ShareCallResult(ErrorCode.NONE, null, acknowledged, results));
        }
    }

    private void onSessionShard(Runnable task) {
        SharePartitionRouter.run(context.shard(), task);
    }
}
