package io.odradek.broker.queue;

import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.broker.queue.rules.Ledger;
import io.odradek.broker.queue.rules.ShareRules;
import io.odradek.broker.queue.rules.Survey;
import io.odradek.broker.queue.rules.Visibility;
import io.odradek.broker.replica.partition.FetchWatch;
import io.odradek.broker.replica.partition.FetchWatch.Order;
import io.odradek.broker.replica.partition.PartitionRead;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.io.ColdRead;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Reads ahead in the log for one share partition, as a consumer does, and tells its ledger what is there. Each record
 * is read once, on an I/O thread, and not kept. Confined to its shard.
 */
final class Surveyor implements FetchWatch.Subscriber {
    /** For whom it reads. */
    enum Role {
        LEADER(512 << 10, 0),
        /** In small steps: its shard replicates the acknowledgements that the group's members wait for. */
        STANDBY(64 << 10, 10);

        private final int bytes;
        private final long pauseMs;

        Role(int bytes, long pauseMs) {
            this.bytes = bytes;
            this.pauseMs = pauseMs;
        }
    }

    private static final long AGAIN_MS = 500;

    /** For so long the page cache is trusted to have what was read. */
    private static final long FRESH_MS = 10_000;

    private final QueueTools tools;
    private final PartitionKey partition;
    private final int leaderEpoch;
    private final Ledger ledger;
    private final Role role;
    private final Runnable changed;
    private FetchWatch watch;
    private Visibility visibility = Visibility.ALL;

    /** A read is under way, or failed a moment ago. */
    private boolean busy;

    /** The log has no more, and will tell when it has. */
    private boolean waiting;

    private boolean ended;
    private long freshFrom = Long.MAX_VALUE;
    private long freshSinceMs;

    /** @param changed told when the ledger has learnt something, or there is more to read */
    Surveyor(QueueTools tools, PartitionKey partition, int leaderEpoch, Ledger ledger, Role role, Runnable changed) {
        this.role = role;
        this.tools = tools;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.ledger = ledger;
        this.changed = changed;
        this.watch = watch();
    }

    private FetchWatch watch() {
        // With an empty rack, a follower serves it, too.
        var fetcher = new FetchWatch.Fetcher(-1, -1, tools.shard().nanoTime(), "", visibility.readsCommitted(), true);
        return new FetchWatch(this, fetcher, partition.topicId(), partition.partition(), partition);
    }

    /** Applies changed configs to the ledger and to further reads. */
    void configure(ShareRules rules) {
        var current = new Visibility(rules.readsCommitted(), tools.replicas().deliveryDelayMs(partition));
        ledger.visibility(current);
        if (!current.equals(visibility)) {
            visibility = current;
            watch.end();
            watch = watch();
            waiting = false;
        }
    }

    /** Reads on if the ledger wants more. */
    void go(ShareRules rules) {
        configure(rules);
        if (busy || waiting || !ledger.wantsSurvey(rules)) {
            return;
        }
        try {
            readFrom(ledger.surveyFrom());
        } catch (ColdRead cold) {
            busy = true;
            tools.replicas().bring(cold, this::goOn);
        }
    }

    private void readFrom(long from) throws ColdRead {
        PartitionRead read = tools.replicas()
                .read(new Order(watch, Order.Kind.CONSUMER, from, leaderEpoch, -1, -1, role.bytes, true, false));
        @Nullable LogSlice slice = read.slice();
        if (read.logStartOffset() > from) {
            ledger.logStarts(read.logStartOffset());
            pause(0);
        } else if (slice != null) {
            busy = true;
            FetchWatch reader = watch;
            tools.offShard(() -> survey(slice, read.aborted(), reader), survey -> learn(from, survey, reader));
        } else if (read.error() == ErrorCode.NONE && !read.more()) {
            waiting = true;
        } else {
            // The group is ahead of the log's end, or the disk does not give it.
            pause(AGAIN_MS);
        }
    }

    private Survey survey(LogSlice slice, List<AbortedTransaction> aborted, FetchWatch reader) {
        try {
            return Survey.of(
                    QueueTools.bytes(slice),
                    slice.firstOffset(),
                    slice.nextOffset(),
                    aborted,
                    QueueTools.UNPACKED_BYTES_MAX);
        } catch (IOException e) {
            tools.shard().execute(() -> tools.replicas().unreadable(reader, e));
            return new Survey(List.of(), slice.firstOffset(), false);
        }
    }

    private void learn(long from, Survey survey, FetchWatch reader) {
        if (ended) {
            return;
        }
        if (!reader.equals(watch)) { // It was read under the previous configs.
            goOn();
            return;
        }
        Now now = tools.now();
        // Standbys have a limit of their own, so that they take nothing from what this broker leads.
        AtomicInteger delayed = role == Role.LEADER ? tools.figures().delayed : tools.figures().standingBy;
        if (!isFresh(from)) {
            freshFrom = from;
            freshSinceMs = now.monotonicMs();
        }
        ledger.learn(survey, now.wallMs(), Math.max(0, tools.settings().delayedMax() - delayed.get()));
        busy = false;
        if (survey.damaged()) {
            damaged(survey.next());
        }
        if (survey.damaged() || survey.next() == from) {
            pause(AGAIN_MS);
        } else if (role.pauseMs > 0) {
            pause(role.pauseMs);
        }
        changed.run();
    }

    /** Has the batch at {@code offset} repaired. */
    void damaged(long offset) {
        tools.replicas().damaged(watch, offset);
    }

    /** Whether the records from {@code offset} on were checked, and brought into the page cache, a moment ago. */
    boolean isFresh(long offset) {
        return offset >= freshFrom && tools.now().monotonicMs() - freshSinceMs < FRESH_MS;
    }

    private void pause(long ms) {
        busy = true;
        Shard.Timer _ = tools.after(ms, this::goOn);
    }

    private void goOn() {
        busy = false;
        changed.run();
    }

    @Override
    public Shard shard() {
        return tools.shard();
    }

    @Override
    public boolean mindsRoles() {
        return true;
    }

    @Override
    public void news(List<FetchWatch.News> news) {
        waiting = false;
        changed.run();
    }

    void end() {
        ended = true;
        watch.end();
    }
}
