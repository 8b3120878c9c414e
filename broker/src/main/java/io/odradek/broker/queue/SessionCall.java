package io.odradek.broker.queue;

import io.odradek.broker.coordinator.share.Span;
import io.odradek.broker.fetch.Slices;
import io.odradek.broker.queue.rules.Acknowledgement;
import io.odradek.broker.replica.rules.PartitionKey;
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
 * One request of a share session on its way to its answer, which leaves when its acknowledgements are kept and it has
 * records or has waited long enough. Confined to the session's shard.
 */
final class SessionCall {
    /** A partition that fails is tried again by the next request, which is to come no later. */
    private static final int FAILING_WAIT_MS = 100;

    /** What a call needs of its session. */
    interface Session extends Taker {
        /** Takes out the partitions that may have records. */
        List<PartitionKey> takeReady();

        /** The partition is to be asked by the next request. */
        void ready(PartitionKey partition);

        /** Returns whether the member has not heard this of the partition the last time. */
        boolean isNews(PartitionKey partition, ErrorCode error);
    }

    private final QueueTools tools;
    private final QueueShards queues;
    private final Session session;
    private final ShareCall call;
    private final Consumer<ShareAnswer> done;
    private final Map<PartitionKey, ErrorCode> acknowledged = new LinkedHashMap<>();
    private final Map<PartitionKey, Taken> taken = new LinkedHashMap<>();
    private Want left;
    private @Nullable MinBytesWait minBytes;
    private Shard.@Nullable Timer timer;

    /** The acknowledgements that are not kept yet, the fetch, and the checks of what it found. */
    private int open = 1;

    private boolean parked;
    private boolean stirred;
    private boolean hurried;

    SessionCall(QueueTools tools, QueueShards queues, Session session, ShareCall call, Consumer<ShareAnswer> done) {
        this.tools = tools;
        this.queues = queues;
        this.session = session;
        this.call = call;
        this.done = done;
        this.left = call.want();
        this.hurried = call.waitMs() <= 0;
    }

    void begin() {
        call.acknowledgements().forEach(this::acknowledge);
        if (!call.fetches()) {
            oneLess();
        } else if (call.minBytes() > 1 && !hurried) {
            timer = tools.after(call.waitMs(), this::hurry);
            minBytes = new MinBytesWait(
                    tools.shard(),
                    queues,
                    session,
                    call,
                    partition -> refusal(partition) == ErrorCode.NONE,
                    this::endMinBytesWait);
            minBytes.measure();
        } else {
            round();
        }
    }

    private void acknowledge(PartitionKey partition, List<Acknowledgement> said) {
        ErrorCode refusal = refusal(partition);
        @Nullable List<Span<Acknowledgement.Type>> spans = Acknowledgement.spans(said);
        if (refusal != ErrorCode.NONE || spans == null) {
            acknowledged.put(partition, refusal == ErrorCode.NONE ? ErrorCode.INVALID_REQUEST : refusal);
            return;
        }
        open++;
        queues.on(
                partition,
                part -> part.acknowledge(
                        call.group(),
                        partition,
                        call.member(),
                        spans,
                        error -> home(() -> {
                            acknowledged.put(partition, error);
                            oneLess();
                        })));
    }

    private ErrorCode refusal(PartitionKey partition) {
        @Nullable
        TopicImage topic = tools.metadata().current().topic(partition.topicId()).orElse(null);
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

    /** A partition may have records; returns whether they are taken now. */
    boolean wake() {
        stirred = true;
        if (minBytes != null) {
            minBytes.measure();
        }
        if (!parked || !call.connected().getAsBoolean()) {
            return false;
        }
        round();
        return true;
    }

    /** Waits for records no longer. */
    void hurry() {
        hurried = true;
        if (parked) {
            fetched();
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
            round();
        } else {
            fetched();
        }
    }

    private void round() {
        parked = false;
        stirred = false;
        Map<Integer, List<PartitionKey>> byShard = new LinkedHashMap<>();
        for (PartitionKey partition : session.takeReady()) {
            ErrorCode refusal = refusal(partition);
            if (refusal == ErrorCode.NONE) {
                byShard.computeIfAbsent(queues.indexOf(partition), _ -> new ArrayList<>())
                        .add(partition);
            } else {
                queues.on(partition, part -> part.passOn(call.group(), partition));
                note(partition, Taken.failed(refusal));
            }
        }
        visit(byShard.entrySet().iterator());
    }

    /** One shard after the other, for each must know what is left to take. */
    private void visit(Iterator<Map.Entry<Integer, List<PartitionKey>>> shards) {
        if (!shards.hasNext()) {
            roundEnded();
            return;
        }
        Map.Entry<Integer, List<PartitionKey>> shard = shards.next();
        Want want = left;
        queues.on(shard.getKey(), part -> {
            Map<PartitionKey, Taken> found = part.take(call.group(), shard.getValue(), session, want);
            home(() -> {
                shard.getValue().stream().filter(one -> !found.containsKey(one)).forEach(session::ready);
                found.forEach(this::note);
                visit(shards);
            });
        });
    }

    private void note(PartitionKey partition, Taken one) {
        hurried |= session.isNews(partition, one.error()) || !one.acquired().isEmpty();
        left = left.less(one.records(), one.bytes());
        if (one.error() == ErrorCode.NONE && one.acquired().isEmpty()) {
            taken.remove(partition);
        } else {
            taken.put(partition, one);
        }
    }

    private void roundEnded() {
        if (hurried) {
            fetched();
        } else if (stirred) {
            round();
        } else {
            parked = true;
            if (timer == null) {
                timer = tools.after(
                        taken.isEmpty() ? call.waitMs() : Math.min(call.waitMs(), FAILING_WAIT_MS), this::hurry);
            }
        }
    }

    private void fetched() {
        parked = false;
        if (timer != null) {
            timer.cancel();
        }
        // Behind those that had no turn.
        taken.keySet().forEach(session::ready);
        taken.forEach((partition, one) -> {
            if (one.unchecked()) {
                open++;
                tools.offShard(() -> firstDamaged(one.slices()), offset -> checked(partition, one, offset));
            }
        });
        oneLess();
    }

    /** Reads them, which brings them into the page cache. Blocks. */
    private static OptionalLong firstDamaged(List<LogSlice> slices) {
        for (LogSlice slice : slices) {
            try {
                if (slice.soundBytes() < slice.sizeInBytes()) {
                    return OptionalLong.of(slice.firstOffset());
                }
            } catch (IOException e) {
                return OptionalLong.of(slice.firstOffset());
            }
        }
        return OptionalLong.empty();
    }

    private void checked(PartitionKey partition, Taken one, OptionalLong damaged) {
        if (damaged.isPresent()) {
            one.slices().forEach(Slices::close);
            taken.put(partition, Taken.failed(ErrorCode.KAFKA_STORAGE_ERROR));
            queues.on(
                    partition,
                    part -> part.with(
                            call.group(), partition, it -> it.damaged(call.member(), one, damaged.getAsLong())));
        }
        oneLess();
    }

    private void oneLess() {
        if (--open == 0) {
            done.accept(new ShareAnswer(ErrorCode.NONE, null, acknowledged, taken));
        }
    }

    private void home(Runnable task) {
        QueueShards.run(tools.shard(), task);
    }
}
