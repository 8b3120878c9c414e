package io.odradek.broker.coordinator.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Producers, some of them long fenced, write transactions while responses are lost, markers arrive late, twice and out
 * of order, and coordinators fail over. Every transaction must be committed on all partitions or none, as reported to
 * its producer, and none may hang.
 */
@VirtualTime
final class TransactionSimulationTest {
    private static final String ID = "id";
    private static final int PARTITIONS = 3;

    private enum Reported {
        NOTHING,
        COMMITTED,
        ABORTED
    }

    /** One transaction as its producer sees it. */
    private static final class Attempt {
        final Set<Integer> written = new TreeSet<>();
        Reported reported = Reported.NOTHING;
        boolean commit;
    }

    /** Models how a partition leader handles records and markers. */
    private static final class Partition {
        private record Open(long startedMs, Set<Attempt> attempts) {}

        final Set<Attempt> committed = new HashSet<>();
        final Set<Attempt> aborted = new HashSet<>();
        private final Map<Long, Short> epochs = new HashMap<>();
        private final Map<Long, Open> open = new HashMap<>();

        boolean isOpenTo(ProducerIdAndEpoch by) {
            return open.containsKey(by.id());
        }

        private short epoch(ProducerIdAndEpoch by) {
            return epochs.getOrDefault(by.id(), (short) -1);
        }

        /**
         * @param startedMs from the coordinator, if the write was verified
         */
        boolean write(ProducerIdAndEpoch by, Attempt attempt, long startedMs) {
            if (by.epoch() < epoch(by)) {
                return false;
            }
            epochs.put(by.id(), by.epoch());
            open.computeIfAbsent(by.id(), _ -> new Open(startedMs, new HashSet<>()))
                    .attempts
                    .add(attempt);
            return true;
        }

        void mark(PendingMarkers order) {
            ProducerIdAndEpoch by = order.producer();
            Open ended = open.get(by.id());
            boolean late = ended != null
                    && (order.version() >= 2 ? by.epoch() <= epoch(by) : order.startedMs() < ended.startedMs);
            if (late || by.epoch() < epoch(by)) {
                return;
            }
            epochs.put(by.id(), by.epoch());
            if (ended != null) {
                open.remove(by.id());
                (order.commit() ? committed : aborted).addAll(ended.attempts);
            }
        }
    }

    /** A process with the transactional id. */
    private final class Writer {
        private final int version;
        private ProducerIdAndEpoch self = ProducerIdAndEpoch.NONE;
        private @Nullable Attempt attempt;
        private boolean ending;
        private boolean dead;

        Writer(int version) {
            this.version = version;
        }

        void step() {
            if (self.id() < 0) {
                var taken = coordinator.initProducerId(ID, ProducerIdAndEpoch.NONE);
                if (taken.error() == ErrorCode.NONE && !lost()) {
                    self = taken.producer();
                }
            } else if (ending) {
                end();
            } else if (attempt != null && random.nextInt(4) == 0) {
                ending = true;
                attempt.commit = random.nextInt(3) > 0;
            } else {
                write(random.nextInt(PARTITIONS));
            }
        }

        private void write(int partition) {
            ErrorCode error = coordinator.add(ID, self, version, "t", partition);
            if (error == ErrorCode.CONCURRENT_TRANSACTIONS || lost()) {
                return;
            }
            if (error != ErrorCode.NONE) {
                dead = true;
                return;
            }
            if (attempt == null) {
                attempt = new Attempt();
                attempts.add(attempt);
            }
            Partition to = partitions.get(partition);
            long startedMs = -1;
            if (!to.isOpenTo(self)) {
                var verified = coordinator.verify(ID, self, "t", partition);
                startedMs = verified.startedMs();
                if (verified.error() != ErrorCode.NONE) {
                    dead = true;
                    return;
                }
            }
            if (to.write(self, attempt, startedMs)) {
                attempt.written.add(partition);
            } else {
                dead = true;
            }
        }

        private void end() {
            Attempt mine = java.util.Objects.requireNonNull(attempt);
            var ended = coordinator.end(ID, self, mine.commit, version);
            if (lost() || ended.error() == ErrorCode.CONCURRENT_TRANSACTIONS) {
                return;
            }
            if (ended.error() != ErrorCode.NONE) {
                dead = true;
                return;
            }
            mine.reported = mine.commit ? Reported.COMMITTED : Reported.ABORTED;
            self = ended.producer();
            attempt = null;
            ending = false;
        }
    }

    private final List<Attempt> attempts = new ArrayList<>();
    private final List<Partition> partitions = new ArrayList<>();
    private TestTransactionCoordinator coordinator = new TestTransactionCoordinator();
    private SplittableRandom random = new SplittableRandom(0);

    private boolean lost() {
        return random.nextInt(6) == 0;
    }

    /** Writes the marker to some of the partitions; their responses may be lost. */
    private void mark(PendingMarkers order, boolean reliably) {
        order.partitions()
                .forEach((topic, ids) -> ids.forEach(id -> {
                    if (reliably || random.nextBoolean()) {
                        partitions.get(id).mark(order);
                        if (reliably || !lost()) {
                            coordinator.marked(order, topic, id);
                        }
                    }
                }));
    }

    private void run(long seed) {
        random = new SplittableRandom(seed);
        coordinator = new TestTransactionCoordinator();
        attempts.clear();
        partitions.clear();
        for (int i = 0; i < PARTITIONS; i++) {
            partitions.add(new Partition());
        }
        List<Writer> writers = new ArrayList<>();
        List<PendingMarkers> sent = new ArrayList<>();
        for (int step = 0; step < 400; step++) {
            if (writers.isEmpty() || random.nextInt(60) == 0) {
                writers.add(new Writer(1 + random.nextInt(2)));
            }
            int kind = random.nextInt(20);
            if (kind == 0) {
                coordinator.failOver();
            } else if (kind == 1) {
                coordinator.advanceMs(random.nextInt(70_000));
            } else if (kind < 8) {
                sent.addAll(coordinator.pendingMarkers);
                if (!sent.isEmpty()) {
                    mark(sent.get(random.nextInt(sent.size())), false);
                }
            } else {
                writers.get(random.nextInt(writers.size())).step();
                writers.removeIf(writer -> writer.dead);
            }
        }
        settle();
        attempts.forEach(this::check);
    }

    /** The faults stop, the producers are gone, and time passes. */
    private void settle() {
        for (int i = 0; i < 3; i++) {
            coordinator.advanceMs(900_000);
            coordinator.failOver();
            while (!coordinator.pendingMarkers.isEmpty()) {
                mark(coordinator.pendingMarkers.remove(), true);
            }
        }
        for (Partition partition : partitions) {
            assertTrue(partition.open.isEmpty(), "a transaction hangs");
        }
    }

    private void check(Attempt attempt) {
        Set<Integer> committed = new TreeSet<>();
        for (int id : attempt.written) {
            boolean isCommitted = partitions.get(id).committed.contains(attempt);
            assertTrue(isCommitted != partitions.get(id).aborted.contains(attempt), "both committed and aborted");
            if (isCommitted) {
                committed.add(id);
            }
        }
        assertTrue(committed.isEmpty() || committed.equals(attempt.written), "torn");
        if (!attempt.written.isEmpty() && attempt.reported != Reported.NOTHING) {
            assertEquals(
                    attempt.reported == Reported.COMMITTED,
                    !committed.isEmpty(),
                    "the outcome differs from the one reported to the producer");
        }
        assertTrue(committed.isEmpty() || attempt.commit, "committed without a commit request");
    }

    /** Replay one: {@code ./test broker TransactionSimulationTest -Dodradek.seed=SEED}. */
    @Test
    void everyTransactionIsCommittedEverywhereOrNowhere() {
        long[] seeds = Seeds.stream(500).toArray();
        int reported = 0;
        for (long seed : seeds) {
            try {
                run(seed);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(
                        "replay with ./test broker TransactionSimulationTest -Dodradek.seed=" + seed, e);
            }
            reported += (int) attempts.stream()
                    .filter(a -> a.reported == Reported.COMMITTED)
                    .count();
        }
        assertTrue(
                Seeds.replayed().isPresent() || reported > seeds.length, "hardly anything was committed: " + reported);
    }
}
