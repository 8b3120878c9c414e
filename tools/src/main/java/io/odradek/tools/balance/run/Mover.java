package io.odradek.tools.balance.run;

import static java.util.Objects.requireNonNull;

import io.odradek.tools.balance.plan.Move;
import io.odradek.tools.balance.plan.Shift;
import io.odradek.tools.balance.run.Traces.Setting;
import io.odradek.tools.cli.Failure;
import io.odradek.tools.partitions.Placement;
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

/** Makes the moves of one run, wave after wave, under the journal's lease. Where it ends early, {@link Sweeper} follows. */
final class Mover {
    private static final long POLL_MIN_MS = 300;
    private static final long POLL_MAX_MS = 2_000;
    private static final long STALL_MINUTES = 10;

    /** Of a wave: what has arrived, and what its sources are ahead by. */
    private record Copied(long bytes, long lackingBytes) {}

    private final Cluster cluster;
    private final Journal journal;
    private final Time time;
    private final Progress.Listener listener;
    private final OwnThrottles throttles;
    private final Run run;
    private final Remainder all;
    private final Set<Integer> needed;
    private final long begunMs;
    private long nextWaveMs;
    private int movesDone;
    private long bytesDone;
    private int skipped;

    Mover(Cluster cluster, Journal journal, Time time, Progress.Listener listener, Run run) {
        this.cluster = cluster;
        this.journal = journal;
        this.time = time;
        this.listener = listener;
        this.run = run;
        throttles = new OwnThrottles(cluster);
        all = Remainder.of(cluster, run.moves(), run.shifts());
        needed = all.brokers();
        needed.addAll(cluster.brokers());
        begunMs = time.nowMs();
        nextWaveMs = begunMs;
    }

    /** Returns how many moves were made. */
    int finish(int width) {
        check();
        List<Setting> rates =
                throttles.missingRates(OwnThrottles.needed(all.moves()).brokers(), run.bytesPerSecond(), listener::say);
        List<Setting> standing = both(journal.traces().throttles(), rates);
        journal.note(Traces.of(standing));
        throttles.add(rates);
        for (List<List<Move>> stretch : Waves.inStretches(Waves.of(all.moves(), width))) {
            moveThrottled(stretch, standing);
        }
        for (List<Shift> wave : Waves.ofShifts(all.shifts())) {
            shift(wave, standing);
            count(new Remainder(List.of(), wave));
        }
        return movesDone - skipped;
    }

    private void moveThrottled(List<List<Move>> waves, List<Setting> standing) {
        check();
        List<Setting> lists =
                throttles.missingReplicas(waves.stream().flatMap(List::stream).toList());
        List<Setting> set = both(standing, lists);
        journal.note(Traces.of(set));
        throttles.add(lists);
        for (List<Move> wave : waves) {
            long restMs = nextWaveMs - time.nowMs();
            if (restMs > 0) {
                time.sleep(restMs);
            }
            nextWaveMs = time.nowMs() + Waves.APART_SECONDS * 1_000;
            move(wave, set);
            count(new Remainder(wave, List.of()));
        }
        throttles.remove(lists);
    }

    private void move(List<Move> planned, List<Setting> throttlesSet) {
        check();
        refuseIfReassigning(cluster);
        var placements = cluster.placements(Remainder.topics(planned));
        List<Move> wave = planned.stream()
                .filter(m -> isAsPlanned(m, placements.get(m.partition())))
                .toList();
        skipped += planned.size() - wave.size();
        journal.note(new Traces(wave, List.of(), throttlesSet));
        for (int i = 0; i < wave.size(); i++) {
            if (i > 0) {
                time.sleep(Waves.gapMs(wave.size()));
                check();
            }
            cluster.reassign(Map.of(wave.get(i).partition(), wave.get(i).to()));
        }
        await(() -> lookAtMoves(wave));
    }

    static void refuseIfReassigning(Cluster cluster) {
        cluster.reassignments().keySet().stream().findFirst().ifPresent(partition -> {
            throw new Failure(
                    "Somebody else is reassigning %s: wait until kafka-reassign-partitions.sh --list shows nothing."
                            .formatted(partition));
        });
    }

    private boolean isAsPlanned(Move move, @Nullable Placement now) {
        if (now == null
                || !(Remainder.sameBrokers(now.replicas(), move.from())
                        || Remainder.sameBrokers(now.replicas(), move.to()))) {
            listener.say("%s is left alone: it was deleted or reassigned since the plan was made."
                    .formatted(move.partition()));
            return false;
        }
        if (!now.isWhole()) {
            throw new Failure("%s has replicas that are not in sync: wait until they are.".formatted(move.partition()));
        }
        return true;
    }

    /** Empty when the wave is over. */
    private Optional<Copied> lookAtMoves(List<Move> wave) {
        var moving = cluster.reassignments();
        if (wave.stream().anyMatch(m -> moving.containsKey(m.partition()))) {
            return Optional.of(copied(wave));
        }
        var placements = cluster.placements(Remainder.topics(wave));
        Set<TopicPartition> unled = new HashSet<>();
        boolean open = false;
        for (Move move : wave) {
            Placement now = placements.get(move.partition());
            if (now != null && Remainder.isOpen(move, now)) {
                open = true;
                if (now.replicas().equals(move.to())) {
                    unled.add(move.partition());
                }
            }
        }
        cluster.electPreferred(unled);
        return open ? Optional.of(new Copied(new Remainder(wave, List.of()).bytes(), -1)) : Optional.empty();
    }

    private Copied copied(List<Move> wave) {
        var stored = cluster.stored(new Remainder(wave, List.of()).brokers());
        long bytes = 0;
        long lacking = 0;
        for (Move move : wave) {
            ToLongFunction<Integer> size = id -> {
                var replica = stored.get(new TopicPartitionReplica(
                        move.partition().topic(), move.partition().partition(), id));
                return replica == null ? 0 : replica.bytes();
            };
            long whole = move.from().stream().mapToLong(size).max().orElse(0);
            for (int id : move.newcomers()) {
                bytes += Math.min(move.bytes(), size.applyAsLong(id));
                lacking += Math.max(0, whole - size.applyAsLong(id));
            }
        }
        return new Copied(bytes, lacking);
    }

    private void shift(List<Shift> wave, List<Setting> standing) {
        check();
        journal.note(new Traces(List.of(), wave, standing));
        cluster.shift(wave.stream().collect(Collectors.toMap(Shift::replica, Shift::to)));
        await(() -> lookAtShifts(wave));
    }

    private Optional<Copied> lookAtShifts(List<Shift> wave) {
        var whole = new Remainder(List.of(), wave);
        var stored = cluster.stored(whole.brokers());
        return wave.stream()
                .filter(s -> Remainder.isOpen(s, stored.get(s.replica())))
                .map(s -> requireNonNull(stored.get(s.replica())))
                .map(now -> Math.max(0, now.bytes() - now.futureBytes()))
                .reduce(Long::sum)
                .map(lacking -> new Copied(Math.max(0, whole.bytes() - lacking), lacking));
    }

    private void await(Supplier<Optional<Copied>> look) {
        long sinceMs = time.nowMs();
        long gainedAtMs = sinceMs;
        long least = Long.MAX_VALUE;
        while (true) {
            time.sleep(Math.clamp((time.nowMs() - sinceMs) / 3, POLL_MIN_MS, POLL_MAX_MS));
            check();
            Copied now = look.get().orElse(null);
            if (now == null) {
                return;
            }
            tell(now.bytes());
            if (now.lackingBytes() < least) {
                least = now.lackingBytes();
                gainedAtMs = time.nowMs();
            }
            long idleMs = time.nowMs() - gainedAtMs;
            if (now.lackingBytes() < 0 && idleMs > 60_000) {
                throw new Failure(
                        "Partitions have stopped moving, but are not where they should be: find out who has cancelled or changed their reassignment.");
            }
            if (idleMs > STALL_MINUTES * 60_000) {
                throw new Failure(
                        "The copies have not gained on their sources for %d minutes: give a --throttle above what producers write to them."
                                .formatted(STALL_MINUTES));
            }
        }
    }

    private void check() {
        if (journal.renew()) {
            throw new Failure("Somebody has asked for --stop or --rollback.");
        }
        Set<Integer> alive = cluster.brokers();
        for (int id : needed) {
            if (!alive.contains(id)) {
                throw new Failure(
                        "Broker %d is fenced or down: start it, or make a plan without it by --execute.".formatted(id));
            }
        }
    }

    private void count(Remainder wave) {
        movesDone += wave.count();
        bytesDone += wave.bytes();
        tell(0);
    }

    private void tell(long bytesOfWave) {
        listener.progress(
                new Progress(movesDone, all.count(), bytesDone + bytesOfWave, all.bytes(), time.nowMs() - begunMs));
    }

    private static List<Setting> both(List<Setting> some, List<Setting> more) {
        return Stream.concat(some.stream(), more.stream()).distinct().toList();
    }
}
