package io.odradek.broker.queue;

import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.share.ShareKey;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.coordinator.share.Span;
import io.odradek.broker.queue.rules.Acknowledgement;
import io.odradek.broker.queue.rules.Ledger;
import io.odradek.broker.queue.rules.ShareRules;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
import io.odradek.log.partition.LogException;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One partition for one share group, while this broker leads it in one epoch and somebody wants it: loads its state,
 * knows who waits for records, and ends when it is fenced or not needed any more. Confined to its shard.
 */
final class SharePartition implements StateWriter.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(SharePartition.class);

    /** The wall clock may be set, so nothing that depends on it is put off for longer. */
    private static final long QUIET_MS_MAX = 10_000;

    private final QueueTools tools;
    private final ShareKey key;
    private final PartitionKey partition;
    private final String topic;
    private final int leaderEpoch;
    private final Runnable gone;
    private final Set<Taker> takers = new LinkedHashSet<>();
    private final SequencedSet<Taker> waiting = new LinkedHashSet<>();

    /** Those that wait for MinBytes, and how many records were deliverable when they last measured. */
    private final Set<Taker> measuring = new LinkedHashSet<>();

    private long measuredRecords;
    private final Pauses pauses = new Pauses();
    private final Impatience reader = new Impatience();
    private Standby.@Nullable Ready ready;
    private @Nullable Deliveries deliveries;
    private ClusterImage rulesOf;
    private ShareRules rules;
    private Shard.@Nullable Timer timer;
    private long timerMs;
    private boolean ended;

    /** The coordinator had no memory for this share partition. Reported to one fetch per attempt, so clients do not spin. */
    private boolean overLimit;

    /**
     * @param ready what this broker has of it from when it followed, if anything
     * @param gone told when it has ended
     */
    SharePartition(QueueTools tools, ShareKey key, PartitionAccess led, Standby.@Nullable Ready ready, Runnable gone) {
        this.ready = ready;
        this.tools = tools;
        this.key = key;
        this.partition = led.key();
        this.topic = led.topic();
        this.leaderEpoch = led.replica().leaderEpoch();
        this.gone = gone;
        this.rulesOf = tools.metadata().current();
        this.rules = tools.settings().of(rulesOf, key.groupId());
        tools.figures().partitions.incrementAndGet();
        tools.shard().execute(this::load);
    }

    private void load() {
        if (check()) {
            tools.states().read(key, leaderEpoch, Standby.Ready.markOf(ready), this::loaded);
        }
    }

    private void loaded(ShareCoordinator.Outcome outcome) {
        if (!check()) {
            return;
        }
        overLimit = outcome.error() == ErrorCode.POLICY_VIOLATION;
        if (overLimit && !waiting.isEmpty()) {
            waiting.removeFirst().wake(partition);
        }
        ShareState kept = outcome.state();
        if (ready != null && outcome.error() == ErrorCode.NONE) {
            Standby.@Nullable Ready current =
                    ready.after(kept, outcome.mark(), tools.now().wallMs());
            ready = null;
            if (current != null && current.ledger().canLead()) {
                begin(kept, current.ledger());
                LOG.info(
                        "The share group {} goes on in {}-{} with what this broker kept ready as a follower.",
                        key.groupId(),
                        topic,
                        key.partition());
            } else {
                load();
            }
            return;
        }
        OptionalLong start;
        try {
            start = outcome.error() != ErrorCode.NONE
                    ? OptionalLong.empty()
                    : kept.startOffset() == ShareState.UNBEGUN ? chooseStart() : OptionalLong.of(kept.startOffset());
        } catch (ColdRead cold) {
            tools.replicas().bring(cold, () -> loaded(outcome));
            return;
        }
        if (start.isEmpty()) {
            Shard.Timer _ = tools.after(pauses.nextMs(), this::load);
            return;
        }
        begin(kept, new Ledger(kept, start.getAsLong()));
    }

    private void begin(ShareState kept, Ledger ledger) {
        deliveries = new Deliveries(tools, key, topic, kept, ledger, this);
        changed();
    }

    /** By {@code share.auto.offset.reset}; empty while it cannot be told. */
    private OptionalLong chooseStart() throws ColdRead {
        @Nullable PartitionAccess led = tools.replicas().access(partition);
        if (led == null || !led.replica().watermarkIsCurrent()) {
            return OptionalLong.empty();
        }
        long committed = led.replica().highWatermark();
        long end = rules.readsCommitted() ? led.log().committed(committed) : committed;
        @Nullable Duration ago = rules.start().ago();
        if (ago == null) {
            return OptionalLong.of(rules.start().earliest() ? led.log().logStartOffset() : end);
        }
        try {
            long sinceMs = Math.max(0, tools.shard().wallClockMs() - ago.toMillis());
            return OptionalLong.of(reader.look(() -> led.log().firstAtOrAfter(sinceMs))
                    .map(found -> Math.min(end, found.offset()))
                    .orElse(end));
        } catch (LogException e) {
            return OptionalLong.empty();
        }
    }

    /** Whether it goes on. Ends it if this broker leads no more, or nobody needs it; and reads the group's configs anew. */
    @SuppressWarnings("ReferenceEquality") // To compare two images would cost more than to read the configs.
    boolean check() {
        if (ended) {
            return false;
        }
        @Nullable PartitionAccess led = tools.replicas().access(partition);
        boolean needed = !takers.isEmpty() || (deliveries != null && !deliveries.isAtRest());
        if (!needed || led == null || led.replica().leaderGate(leaderEpoch) != ErrorCode.NONE) {
            end(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            return false;
        }
        ClusterImage image = tools.metadata().current();
        if (image != rulesOf) {
            rulesOf = image;
            rules = tools.settings().of(image, key.groupId());
        }
        return true;
    }

    boolean isConfiguredBy(Set<ConfigResource> resources) {
        return resources.contains(ConfigResource.group(key.groupId()))
                || resources.contains(ConfigResource.topic(topic));
    }

    /** Where there is nothing for it, the taker is woken when there may be. */
    Taken take(Taker taker, Want want) {
        join(taker);
        measuring.remove(taker);
        if (overLimit) {
            overLimit = false;
            return Taken.failed(ErrorCode.POLICY_VIOLATION);
        }
        Taken taken = deliveries == null ? Taken.NOTHING : deliveries.take(taker.member(), want, rules);
        if (taken.error() == ErrorCode.NONE && taken.acquired().isEmpty()) {
            waiting.add(taker);
        }
        changed();
        return taken;
    }

    /** How much a fetch could acquire, counted up to about {@code minBytes}. The taker is woken when that changes. */
    int availableBytes(Taker taker, int minBytes) {
        join(taker);
        changed();
        if (ended || overLimit) {
            return MinBytesWait.ENOUGH;
        }
        measuring.add(taker);
        int bytes = deliveries == null ? 0 : deliveries.availableBytes(minBytes, rules);
        wakeMeasuring();
        return bytes;
    }

    private void wakeMeasuring() {
        long records = deliveries == null ? 0 : deliveries.deliverableRecords(rules);
        if (records != measuredRecords) {
            measuredRecords = records;
            measuring.forEach(taker -> taker.wake(partition));
            measuring.clear();
        }
    }

    private void join(Taker taker) {
        if (takers.add(taker) && deliveries != null) {
            // An operator may have moved the group since its last members were here.
            deliveries.confirm();
        }
    }

    void acknowledge(String member, List<Span<Acknowledgement.Type>> said, Consumer<ErrorCode> then) {
        if (deliveries == null) {
            then.accept(ErrorCode.INVALID_RECORD_STATE);
        } else {
            deliveries.acknowledge(member, said, rules, then);
            changed();
        }
    }

    void damaged(String member, Taken taken, long offset) {
        if (deliveries != null) {
            deliveries.damaged(member, taken, offset);
        }
    }

    /** @param release whether the member's records are for others from now on */
    void leave(Taker taker, boolean release) {
        takers.remove(taker);
        waiting.remove(taker);
        measuring.remove(taker);
        if (release && deliveries != null) {
            deliveries.release(taker.member(), rules);
        }
        changed();
    }

    /** After anything has happened: does what follows from it, and wakes who has waited longest if there is work. */
    @Override
    public void changed() {
        if (!check() || deliveries == null) {
            return;
        }
        Deliveries loaded = deliveries;
        long quietMs = loaded.go(rules, !takers.isEmpty());
        if (ended) {
            return;
        }
        if (quietMs != Long.MAX_VALUE) {
            lookAgainIn(Math.clamp(quietMs, 1, QUIET_MS_MAX));
        }
        if (!measuring.isEmpty()) {
            wakeMeasuring();
        }
        if (!waiting.isEmpty() && loaded.canDeliver(rules)) {
            waiting.removeFirst().wake(partition);
        }
    }

    private void lookAgainIn(long ms) {
        long atMs = tools.now().monotonicMs() + ms;
        if (timer != null && timerMs <= atMs) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        timerMs = atMs;
        timer = tools.after(ms, () -> {
            timer = null;
            changed();
        });
    }

    @Override
    public void refused(ErrorCode why) {
        end(why == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION ? why : ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    /** All locks end with it. Who waited comes again, and finds another one or is sent elsewhere. */
    private void end(ErrorCode why) {
        ended = true;
        gone.run();
        tools.figures().partitions.decrementAndGet();
        if (timer != null) {
            timer.cancel();
        }
        if (deliveries != null) {
            deliveries.end(why);
        }
        waiting.forEach(taker -> taker.wake(partition));
        measuring.forEach(taker -> taker.wake(partition));
    }
}
