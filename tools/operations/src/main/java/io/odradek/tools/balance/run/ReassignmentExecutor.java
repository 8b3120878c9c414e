package io.odradek.tools.balance.run;

import static java.util.Objects.requireNonNull;

import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.plan.PlannedLogDirMove;
import io.odradek.tools.balance.run.InFlightChanges.ThrottleSetting;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.state.PartitionView;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.jspecify.annotations.Nullable;

/**
 * Executes the moves of one balancing run in waves, while holding the journal's lease. If it ends early,
 * {@link BalanceCleanup} cleans up.
 */
final class ReassignmentExecutor {
    private static final long POLL_MIN_MS = 300;
    private static final long POLL_MAX_MS = 2_000;
    private static final long STALL_MINUTES = 10;

    /** The progress of a wave: bytes copied, and bytes by which the new replicas still lag. */
    private record CopyProgress(long bytes, long remainingBytes) {}

    private final BalancerCluster cluster;
    private final BalanceJournal journal;
    private final BalancerClock clock;
    private final BalanceProgress.Listener listener;
    private final BalancerThrottles throttles;
    private final BalanceRun run;
    private final PendingMoves all;
    private final Set<Integer> requiredBrokers;
    private final long startMs;
    private long nextWaveMs;
    private int movesDone;
    private long bytesDone;
    private int skipped;

    ReassignmentExecutor(
            BalancerCluster cluster,
            BalanceJournal journal,
            BalancerClock clock,
            BalanceProgress.Listener listener,
            BalanceRun run) {
        this.cluster = cluster;
        this.journal = journal;
        this.clock = clock;
        this.listener = listener;
        this.run = run;
        throttles = new BalancerThrottles(cluster);
        all = PendingMoves.of(cluster, run.moves(), run.logDirMoves());
        requiredBrokers = all.brokers();
        requiredBrokers.addAll(cluster.brokers());
        startMs = clock.nowMs();
        nextWaveMs = startMs;
    }

    /** Returns the number of moves made. */
    int execute(int concurrency) {
        checkLeaseAndBrokers();
        List<ThrottleSetting> rates = throttles.missingRates(
                BalancerThrottles.needed(all.moves()).brokers(), run.bytesPerSecond(), listener::message);
        List<ThrottleSetting> rateThrottles = union(journal.inFlight().throttles(), rates);
        journal.save(InFlightChanges.of(rateThrottles));
        throttles.add(rates);
        for (List<List<PartitionMove>> waveGroup : MoveWaves.inThrottleGroups(MoveWaves.of(all.moves(), concurrency))) {
            moveThrottled(waveGroup, rateThrottles);
        }
        for (List<PlannedLogDirMove> wave : MoveWaves.ofLogDirMoves(all.logDirMoves())) {
            moveLogDirs(wave, rateThrottles);
            count(new PendingMoves(List.of(), wave));
        }
        return movesDone - skipped;
    }

    private void moveThrottled(List<List<PartitionMove>> waves, List<ThrottleSetting> rateThrottles) {
        checkLeaseAndBrokers();
        List<ThrottleSetting> lists =
                throttles.missingReplicas(waves.stream().flatMap(List::stream).toList());
        List<ThrottleSetting> set = union(rateThrottles, lists);
        journal.save(InFlightChanges.of(set));
        throttles.add(lists);
        for (List<PartitionMove> wave : waves) {
            long delayMs = nextWaveMs - clock.nowMs();
            if (delayMs > 0) {
                clock.sleep(delayMs);
            }
            nextWaveMs = clock.nowMs() + MoveWaves.MIN_INTERVAL_SECONDS * 1_000;
            move(wave, set);
            count(new PendingMoves(wave, List.of()));
        }
        throttles.remove(lists);
    }

    private void move(List<PartitionMove> planned, List<ThrottleSetting> throttlesSet) {
        checkLeaseAndBrokers();
        requireNoReassignments(cluster);
        var placements = cluster.placements(PendingMoves.topics(planned));
        List<PartitionMove> wave = planned.stream()
                .filter(m -> isAsPlanned(m, placements.get(m.partition())))
                .toList();
        skipped += planned.size() - wave.size();
        journal.save(new InFlightChanges(wave, List.of(), throttlesSet));
        for (int i = 0; i < wave.size(); i++) {
            if (i > 0) {
                clock.sleep(MoveWaves.gapMs(wave.size()));
                checkLeaseAndBrokers();
            }
            cluster.reassign(Map.of(wave.get(i).partition(), wave.get(i).to()));
        }
        await(() -> pollMoves(wave));
    }

    static void requireNoReassignments(BalancerCluster cluster) {
        cluster.reassignments().keySet().stream().findFirst().ifPresent(partition -> {
            throw new CommandException(
                    ("Another client is reassigning %s: wait until kafka-reassign-partitions.sh --list"
                                    + " shows nothing.")
                            .formatted(partition));
        });
    }

    private boolean isAsPlanned(PartitionMove move, @Nullable PartitionView now) {
        if (now == null
                || !(PendingMoves.sameBrokers(now.replicas(), move.from())
                        || PendingMoves.sameBrokers(now.replicas(), move.to()))) {
            listener.message(
                    "Skipping %s: it was deleted or reassigned after the plan was made.".formatted(move.partition()));
            return false;
        }
        if (!now.isFullyReplicated()) {
            throw new CommandException(
                    "%s is under-replicated: wait until all its replicas are in sync.".formatted(move.partition()));
        }
        return true;
    }

    /** Returns empty when the wave is complete. */
    private Optional<CopyProgress> pollMoves(List<PartitionMove> wave) {
        var moving = cluster.reassignments();
        if (wave.stream().anyMatch(m -> moving.containsKey(m.partition()))) {
            return Optional.of(copyProgress(wave));
        }
        var placements = cluster.placements(PendingMoves.topics(wave));
        Set<TopicPartition> needElection = new HashSet<>();
        boolean open = false;
        for (PartitionMove move : wave) {
            PartitionView now = placements.get(move.partition());
            if (now != null && PendingMoves.isPending(move, now)) {
                open = true;
                if (now.replicas().equals(move.to())) {
                    needElection.add(move.partition());
                }
            }
        }
        cluster.electPreferred(needElection);
        return open ? Optional.of(new CopyProgress(new PendingMoves(wave, List.of()).bytes(), -1)) : Optional.empty();
    }

    private CopyProgress copyProgress(List<PartitionMove> wave) {
        var stored = cluster.replicaLocations(new PendingMoves(wave, List.of()).brokers());
        long bytes = 0;
        long remaining = 0;
        for (PartitionMove move : wave) {
            ToLongFunction<Integer> size = id -> {
                var replica = stored.get(new TopicPartitionReplica(
                        move.partition().topic(), move.partition().partition(), id));
                return replica == null ? 0 : replica.bytes();
            };
            long total = move.from().stream().mapToLong(size).max().orElse(0);
            for (int id : move.addedReplicas()) {
                bytes += Math.min(move.bytes(), size.applyAsLong(id));
                remaining += Math.max(0, total - size.applyAsLong(id));
            }
        }
        return new CopyProgress(bytes, remaining);
    }

    private void moveLogDirs(List<PlannedLogDirMove> wave, List<ThrottleSetting> rateThrottles) {
        checkLeaseAndBrokers();
        journal.save(new InFlightChanges(List.of(), wave, rateThrottles));
        cluster.moveLogDirs(wave.stream().collect(Collectors.toMap(PlannedLogDirMove::replica, PlannedLogDirMove::to)));
        await(() -> pollLogDirMoves(wave));
    }

    private Optional<CopyProgress> pollLogDirMoves(List<PlannedLogDirMove> wave) {
        var total = new PendingMoves(List.of(), wave);
        var stored = cluster.replicaLocations(total.brokers());
        return wave.stream()
                .filter(s -> PendingMoves.isPending(s, stored.get(s.replica())))
                .map(s -> requireNonNull(stored.get(s.replica())))
                .map(now -> Math.max(0, now.bytes() - now.futureBytes()))
                .reduce(Long::sum)
                .map(remaining -> new CopyProgress(Math.max(0, total.bytes() - remaining), remaining));
    }

    private void await(Supplier<Optional<CopyProgress>> poll) {
        long sinceMs = clock.nowMs();
        long lastProgressMs = sinceMs;
        long least = Long.MAX_VALUE;
        while (true) {
            clock.sleep(Math.clamp((clock.nowMs() - sinceMs) / 3, POLL_MIN_MS, POLL_MAX_MS));
            checkLeaseAndBrokers();
            CopyProgress now = poll.get().orElse(null);
            if (now == null) {
                return;
            }
            reportProgress(now.bytes());
            if (now.remainingBytes() < least) {
                least = now.remainingBytes();
                lastProgressMs = clock.nowMs();
            }
            long idleMs = clock.nowMs() - lastProgressMs;
            if (now.remainingBytes() < 0 && idleMs > 60_000) {
                throw new CommandException("Reassignments ended without reaching their target replicas: check whether"
                        + " another client cancelled or changed them.");
            }
            if (idleMs > STALL_MINUTES * 60_000) {
                throw new CommandException(
                        ("The new replicas have not reduced their lag for %d minutes: set --throttle above"
                                        + " the produce rate of these partitions.")
                                .formatted(STALL_MINUTES));
            }
        }
    }

    private void checkLeaseAndBrokers() {
        if (journal.renew()) {
            throw new CommandException("The run was stopped by --stop or --rollback.");
        }
        Set<Integer> alive = cluster.brokers();
        for (int id : requiredBrokers) {
            if (!alive.contains(id)) {
                throw new CommandException(
                        "Broker %d is fenced or down: start it, or use --execute to make a new plan without it."
                                .formatted(id));
            }
        }
    }

    private void count(PendingMoves wave) {
        movesDone += wave.count();
        bytesDone += wave.bytes();
        reportProgress(0);
    }

    private void reportProgress(long bytesOfWave) {
        listener.progress(new BalanceProgress(
                movesDone, all.count(), bytesDone + bytesOfWave, all.bytes(), clock.nowMs() - startMs));
    }

    private static List<ThrottleSetting> union(List<ThrottleSetting> some, List<ThrottleSetting> more) {
        return Stream.concat(some.stream(), more.stream()).distinct().toList();
    }
}
