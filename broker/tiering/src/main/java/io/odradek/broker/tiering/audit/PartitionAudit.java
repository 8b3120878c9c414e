package io.odradek.broker.tiering.audit;

import io.odradek.broker.remote.BrokerTierSettings;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.RemoteLogAudit;
import io.odradek.broker.remote.TierListener;
import io.odradek.broker.remote.TierMode;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.tiering.StoreCalls;
import io.odradek.broker.tiering.Wakeup;
import io.odradek.broker.tiering.sweep.RemoteSweeper;
import io.odradek.broker.tiering.upload.LeaderLogReader;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.shard.Shard;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs one replica's checks of the bucket. A leader audits its whole remote log periodically, on request, after a failed
 * read, and with backoff for as long as records are missing. Confined to the partition's event loop.
 */
public final class PartitionAudit implements RemoteLogAudit, TierListener {
    /** A new leader does not know when the last audit was, and waits for this fraction (1/n) of the interval. */
    private static final int FIRST_DIVISOR = 24;

    /** The longest backoff, in task intervals. */
    private static final int RETRY_INTERVALS_MAX = 10;

    private static final int SUSPECTS_MAX = 64;

    private final LeaderLogReader reader;
    private final PartitionTier tier;
    private final RemoteSweeper sweeper;
    private final AuditContext context;
    private final DeletionGate gate;
    private final DeletionGate removalGate;
    private final Wakeup wakeup;
    private final Wakeup refusals;
    private final Wakeup probe;
    private final Map<Object, AuditPass> passes = new LinkedHashMap<>(0);

    /** Offsets whose objects the next audit reads. */
    private NavigableSet<Long> suspects = new TreeSet<>();

    /** The offset whose object is about to be checked, or is being checked, after a read that failed; -1 if none. */
    private long unread = -1;

    private int epoch = -1;
    private boolean running;
    private boolean requested;
    private int failures;
    private OptionalLong auditedNanos = OptionalLong.empty();

    public PartitionAudit(LeaderLogReader reader, RemoteSweeper sweeper, AuditContext context) {
        this.reader = reader;
        this.tier = reader.tier();
        this.sweeper = sweeper;
        this.context = context;
        this.gate = new DeletionGate(
                tier, this, true, () -> reader.hosted().deleter().resumeLocalDeletion());
        this.removalGate = new DeletionGate(tier, this, false, reader.hosted()::tick);
        this.wakeup = new Wakeup(tier.loop(), this::audit);
        this.refusals = new Wakeup(tier.loop(), this::checkEndIfUnderReplicated);
        this.probe = new Wakeup(tier.loop(), this::checkUnread);
    }

    @Override
    public Shard.Timer check(Scope scope, Consumer<Outcome> callback) {
        return start(scope, false, outcome -> {
            outcome.damage().forEach(damage -> onSuspected(damage.baseOffset()));
            callback.accept(outcome);
        });
    }

    private Shard.Timer start(Scope scope, boolean throttled, Consumer<Outcome> callback) {
        onRoleChange();
        Object token = new Object();
        var pass = new AuditPass(reader, sweeper, context, scope, throttled, outcome -> {
            passes.remove(token);
            callback.accept(outcome);
        });
        passes.put(token, pass);
        return () -> {
            passes.remove(token);
            pass.cancel();
        };
    }

    @Override
    public long deletableBelow(long wanted) {
        onRoleChange();
        return tier.head() == null ? wanted : gate.deletableBelow(wanted);
    }

    @Override
    public boolean standsInBelow(long offset) {
        onRoleChange();
        return tier.head() == null || tier.mode() == TierMode.REMOVING || removalGate.deletableBelow(offset) == offset;
    }

    @Override
    public void request() {
        if (tier.replica().isLeader()) {
            requested = true;
            wakeup.now();
        }
    }

    @Override
    public boolean isAuditing() {
        return running || requested;
    }

    @Override
    public long auditAgeMs() {
        return auditedNanos.isEmpty()
                ? -1
                : TimeUnit.NANOSECONDS.toMillis(tier.loop().nanoTime() - auditedNanos.getAsLong());
    }

    @Override
    public void onSuspected(long offset) {
        if (tier.replica().isLeader()) {
            if (suspects.size() < SUSPECTS_MAX) {
                suspects.add(offset);
            }
            wakeup.within(backoffNanos());
        }
    }

    /** One object at a time, after a delay, so that throttling causes few additional requests. */
    @Override
    public void onUnread(long offset) {
        if (tier.replica().isLeader() && unread < 0) {
            unread = offset;
            probe.within(
                    TimeUnit.MILLISECONDS.toNanos(tier.services().settings().taskIntervalMs()));
        }
    }

    /** A root's key has its end offset. */
    private void checkUnread() {
        @Nullable RemoteLogHead head = tier.head();
        if (head == null || head.isRecovered()) {
            unread = -1;
            return;
        }
        long offset = Math.min(unread, head.endOffset() - 1);
        var object = Scope.between(offset, offset + 1);
        Shard.Timer _ = check(new Scope(object, object, _ -> {}), _ -> unread = -1);
    }

    /** The follower needs the last object, and cannot tell the leader if that is lost. */
    @Override
    public void onFollowerRefused() {
        refusals.within(TimeUnit.MILLISECONDS.toNanos(tier.services().settings().taskIntervalMs()));
    }

    private void checkEndIfUnderReplicated() {
        @Nullable RemoteLogHead head = tier.head();
        if (head != null
                && tier.partition()
                        .filter(partition ->
                                partition.isr().size() < partition.replicas().size())
                        .isPresent()) {
            onSuspected(head.endOffset() - 1);
        }
    }

    /** The operator may have accepted the loss, or retention may have passed it. */
    @Override
    public void onSettings() {
        if (failures > 0) {
            wakeup.now();
        }
    }

    /** Other parts may start a check during the role change, before this one is told. */
    @Override
    public void onRoleChange() {
        if (epoch != tier.replica().leaderEpoch()) {
            epoch = tier.replica().leaderEpoch();
            onClosed();
            scheduleRoutine();
        }
    }

    /** Call it after a change of the interval too. */
    public void scheduleRoutine() {
        if (tier.replica().isLeader()) {
            long interval =
                    TimeUnit.MILLISECONDS.toNanos(tier.services().settings().auditIntervalMs());
            wakeup.within(
                    auditedNanos.isEmpty()
                            ? interval / FIRST_DIVISOR
                            : interval - (tier.loop().nanoTime() - auditedNanos.getAsLong()));
        }
    }

    @Override
    public void onClosed() {
        passes.values().forEach(AuditPass::cancel);
        passes.clear();
        gate.reset();
        removalGate.reset();
        wakeup.cancel();
        refusals.cancel();
        probe.cancel();
        unread = -1;
        suspects.clear();
        running = false;
        requested = false;
        failures = 0;
        auditedNanos = OptionalLong.empty();
    }

    private void audit() {
        if (running) {
            return;
        }
        running = true;
        requested = false;
        long beganNanos = tier.loop().nanoTime();
        NavigableSet<Long> read = suspects;
        suspects = new TreeSet<>();
        // After a quorum recovery, the head's manifest may have been swept. Its recovery checks the objects itself.
        @Nullable RemoteLogHead head = tier.head();
        boolean recovered = head != null && head.isRecovered();
        var scope = new Scope(_ -> !recovered, Scope.holdingAny(read), _ -> {});
        Shard.Timer _ = start(scope, read.isEmpty(), outcome -> {
            running = false;
            auditedNanos = OptionalLong.of(beganNanos);
            if (outcome.failure() != null) {
                read.forEach(this::onSuspected);
            }
            onAudited(outcome);
        });
    }

    private void onAudited(Outcome outcome) {
        failures = outcome.obstacle().isEmpty() ? 0 : failures + 1;
        @Nullable ObjectStoreException failure = outcome.failure();
        if (failure != null) {
            tier.report(TieringProblem.Kind.AUDIT_FAILED, StoreCalls.describe(failure));
        } else {
            tier.resolve(TieringProblem.Kind.AUDIT_FAILED);
        }
        if (!outcome.damage().isEmpty()) {
            tier.report(
                    TieringProblem.Kind.RECORDS_LOST,
                    outcome.damage().stream().map(String::valueOf).collect(Collectors.joining("; ")));
            outcome.damage().forEach(damage -> onSuspected(damage.baseOffset()));
        } else if (failure == null) {
            tier.resolve(TieringProblem.Kind.RECORDS_LOST);
            // Followers' copies and late PUTs arrive without a commit.
            sweeper.onAbandonedObjects();
        }
        if (requested) {
            wakeup.now();
        } else if (failures > 0 || !suspects.isEmpty()) {
            wakeup.within(backoffNanos());
        } else {
            scheduleRoutine();
        }
    }

    private long backoffNanos() {
        BrokerTierSettings settings = tier.services().settings();
        double ms = Math.min(
                Math.scalb((double) settings.retryBackoffMs(), failures),
                (double) RETRY_INTERVALS_MAX * settings.taskIntervalMs());
        return (long) (ms * 1e6);
    }
}
