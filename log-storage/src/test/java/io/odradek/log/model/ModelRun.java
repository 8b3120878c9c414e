package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.TimestampType;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.log.model.LogModel.Batch;
import io.odradek.log.model.LogModel.Entry;
import io.odradek.log.model.LogReaders.Read;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.Retention;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One random sequence of operations on a partition with up to three replicas. After each step, the affected replica is
 * checked against the model.
 */
final class ModelRun {
    private static final int STEPS = 80;
    private static final List<Integer> RARE_FACTORS = List.of(0, 0, 0, 1, 1, 1, 4);

    private enum Step {
        WRITE(8),
        COMMIT(6),
        FETCH(8),
        CLEAN(8),
        FLUSH(2),
        SAVE_CHECKPOINTS(2),
        RELEASE_FILES(1),
        DELETE_RECORDS(1),
        RETENTION(1),
        ELECT(3),
        REASSIGN(1),
        RESTART(1),
        KILL(1),
        POWER_CUT(1),
        POWER_CUT_SOON(1);

        final int weight;

        Step(int weight) {
            this.weight = weight;
        }
    }

    private final SplittableRandom random;
    private final boolean traces;
    private final List<Step> steps = new ArrayList<>();
    private final List<ModelReplica> replicas = new ArrayList<>();
    private final LogConfig config;
    private final CleanRules rules;
    private final ModelWorkload workload;
    private final long delayMs;
    private final int cleanerSlowness;
    private ModelReplica leader;
    private int epoch;
    private long nowMs = 10_000;
    private long highWatermark;
    private long deletedBelow;
    private long compactedBelow;
    private long removableBelow;

    ModelRun(long seed, boolean traces) throws IOException {
        this.random = new SplittableRandom(seed);
        this.traces = traces;
        cleanerSlowness = random.nextInt(4);
        delayMs = random.nextInt(6) == 0 ? random.nextInt(1, 400) : 0;
        var batchRules = new BatchRules(
                1 << 20,
                delayMs > 0 ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                true);
        config = new LogConfig(
                random.nextInt(260, 800),
                random.nextInt(100, 2000),
                random.nextInt(300),
                batchRules,
                Long.MAX_VALUE,
                random.nextInt(100),
                new DeliveryRules(delayMs, ModelWorkload.HEADER_DELAY_MAX_MS));
        rules = new CleanRules(
                0,
                0,
                random.nextInt(3) == 0 ? 150 : Long.MAX_VALUE,
                random.nextInt(150),
                random.nextInt(200, 2000),
                1000);
        workload = new ModelWorkload(random, delayMs);
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            replicas.add(new ModelReplica(new SimDisk(random.split()), config, nowMs));
        }
        leader = replicas.getFirst();
        for (Step step : Step.values()) {
            // Each run omits some of the rare steps and favours others, to reach deeper states.
            int factor = step.weight > 2 ? 1 : RARE_FACTORS.get(random.nextInt(RARE_FACTORS.size()));
            steps.addAll(Collections.nCopies(step.weight * factor, step));
        }
    }

    void run() throws IOException {
        for (int i = 0; i < STEPS; i++) {
            nowMs += random.nextInt(30);
            Step step = steps.get(random.nextInt(steps.size()));
            ModelReplica replica = switch (step) {
                case WRITE, COMMIT, DELETE_RECORDS, RETENTION -> leader;
                case FETCH ->
                    replicas.get((replicas.indexOf(leader) + random.nextInt(1, Math.max(2, replicas.size())))
                            % replicas.size());
                default -> replicas.get(random.nextInt(replicas.size()));
            };
            if (replica == leader && (step == Step.FETCH || step == Step.REASSIGN)) {
                continue;
            }
            trace(step, replica);
            try {
                runStep(step, replica);
                check(replica);
            } catch (SimulatedCrash crash) {
                recover(replica);
            }
        }
        converge();
    }

    private void trace(Object event, ModelReplica replica) {
        if (traces) {
            System.out.printf(
                    "%d %s on %d%s: %s, committed %d, cleaned %d, files %s%n",
                    nowMs,
                    event,
                    replicas.indexOf(replica),
                    replica == leader ? " (leader)" : "",
                    replica.log,
                    replica.highWatermark,
                    replica.log.cleanedTo(),
                    replica.disk.files().toString().replaceAll("/t-0/(0+(?=\\d))?", ""));
        }
    }

    private void runStep(Step step, ModelReplica replica) throws IOException {
        switch (step) {
            case WRITE -> {
                for (int left = random.nextInt(1, 4); left > 0; left--) {
                    workload.write(leader, epoch, nowMs);
                }
            }
            case COMMIT -> commit(leader.history.end() - (random.nextBoolean() ? 0 : random.nextInt(8)));
            case FETCH -> {
                for (int left = random.nextInt(1, 6); left > 0; left--) {
                    fetch(replica);
                }
            }
            case CLEAN -> {
                var _ = clean(replica, random.nextInt(3) < cleanerSlowness ? random.nextInt(12) : Integer.MAX_VALUE);
            }
            case FLUSH -> replica.beginFlush(random.nextBoolean());
            case SAVE_CHECKPOINTS -> replica.saveCheckpoints(false);
            case RELEASE_FILES -> {
                replica.endFlush();
                replica.log.releaseHandles();
            }
            case DELETE_RECORDS -> deleteBelow(random.nextLong(leader.highWatermark + 1));
            case RETENTION -> retain();
            case ELECT -> elect(replica);
            case REASSIGN ->
                replicas.set(replicas.indexOf(replica), new ModelReplica(new SimDisk(random.split()), config, nowMs));
            case RESTART -> {
                replica.restartCleanly(nowMs);
                restarted(replica);
            }
            case KILL -> {
                replica.kill(nowMs);
                restarted(replica);
            }
            case POWER_CUT -> {
                replica.cutPower(nowMs);
                restarted(replica);
            }
            case POWER_CUT_SOON -> replica.crashSoon(random.nextInt(1, 150));
        }
    }

    private void recover(ModelReplica replica) throws IOException {
        trace("power cut", replica);
        replica.cutPower(nowMs);
        restarted(replica);
        check(replica);
    }

    private void restarted(ModelReplica replica) {
        if (replica == leader) {
            epoch++;
        }
    }

    private void check(ModelReplica replica) throws IOException {
        replica.history.truncateTo(replica.log.logEndOffset());
        var facts = new ReplicaCheck.Facts(
                leader.history, highWatermark, deletedBelow, compactedBelow, rules.deleteRetentionMs(), nowMs);
        replica.withoutCrash(() -> new ReplicaCheck(replica, facts, random).run());
    }

    /** Followers that lack these records have left the ISR. */
    private void commit(long offset) throws IOException {
        leader.flush();
        if (offset > highWatermark) {
            highWatermark = leader.history.at(offset - 1).next();
        }
        leader.highWatermark = highWatermark;
    }

    private void elect(ModelReplica replica) throws IOException {
        if (replica.history.agreesTo(leader.history) >= highWatermark) {
            replica.flush();
            leader = replica;
            epoch++;
        }
    }

    private void fetch(ModelReplica follower) throws IOException {
        PartitionLog log = follower.log;
        long common = follower.history.agreesTo(leader.history);
        if (common < follower.history.end()) {
            follower.truncateTo(common);
        }
        follower.history.copy(leader.history);
        long start = leader.log.logStartOffset();
        if (log.logEndOffset() < start) {
            follower.disown();
            log.truncateFullyAndStartAt(start);
            follower.flush();
        }
        long startBefore = log.logStartOffset();
        if (startBefore == log.logEndOffset()) {
            follower.mayLoseAllSegments();
        }
        List<ByteBuffer> response = new ArrayList<>();
        leader.withoutCrash(() -> {
            if (leader.log.read(log.logEndOffset(), random.nextInt(700), Long.MAX_VALUE, true)
                    instanceof LogSlice slice) {
                assertEquals(slice.sizeInBytes(), slice.validBytes(), "intact batches are reported as corrupt");
                response.add(LogReaders.bytes(slice));
            }
        });
        for (ByteBuffer batches : response) {
            AppendOutcome outcome = log.appendAsFollower(batches, nowMs);
            assertInstanceOf(AppendOutcome.Appended.class, outcome, outcome::toString);
            assertEquals(startBefore, log.logStartOffset());
        }
        follower.history.truncateTo(log.logEndOffset());
        follower.highWatermark = Math.max(follower.highWatermark, Math.min(leader.highWatermark, log.logEndOffset()));
        if (start > log.logStartOffset()) {
            log.advanceLogStart(start, nowMs).run();
        }
        if (random.nextInt(3) == 0) {
            follower.flush();
        }
    }

    private void deleteBelow(long offset) throws IOException {
        deletedBelow = Math.max(deletedBelow, offset);
        leader.log.advanceLogStart(offset, nowMs).run();
    }

    private void retain() throws IOException {
        PartitionLog log = leader.log;
        if (random.nextInt(3) == 0) {
            long bytes = Math.min(log.sizeInBytes(), random.nextInt(2000));
            deleteBelow(log.retentionStartOffset(new Retention(-1, bytes), leader.highWatermark, nowMs));
            assertTrue(log.sizeInBytes() >= bytes, "retention.bytes deleted too much");
            return;
        }
        var retention = new Retention(random.nextInt(600), -1);
        long start = log.retentionStartOffset(retention, leader.highWatermark, nowMs);
        assertTrue(start <= leader.highWatermark);
        for (Read read : LogReaders.stored(log, _ -> {})) {
            Batch batch = leader.history.at(read.offset());
            Entry entry = batch.entries().get((int) (read.offset() - batch.base()));
            assertTrue(
                    read.offset() >= start || nowMs - entry.dueMs() > retention.maxAgeMs(),
                    () -> "deleted early: " + entry);
        }
        deleteBelow(start);
    }

    /** Continues or begins a compaction; false if the log has nothing to compact. */
    private boolean clean(ModelReplica replica, int stepsMax) throws IOException {
        removableBelow = Math.max(
                removableBelow,
                replicas.stream().mapToLong(one -> one.log.cleanedTo()).min().orElseThrow());
        replica.log.allowRemovalBelow(removableBelow);
        if (replica.cleaning == null) {
            if (!(replica.log.planCleaning(rules, replica.highWatermark, nowMs) instanceof CleanPlan.Clean plan)) {
                return false;
            }
            compactedBelow = Math.max(compactedBelow, plan.to());
            int slots = random.nextInt(3) == 0 ? random.nextInt(2, 6) : 16;
            replica.cleaning = replica.log.beginCleaning(
                    plan, rules, new OffsetMap((long) slots * OffsetMap.ENTRY_BYTES, 1, 100), nowMs);
        }
        replica.clean(stepsMax);
        return true;
    }

    private void cleanUntilIdle(ModelReplica replica) throws IOException {
        trace("clean until idle", replica);
        int fruitless = 0;
        for (long before = replica.log.cleanedTo();
                clean(replica, Integer.MAX_VALUE);
                before = replica.log.cleanedTo()) {
            fruitless = replica.log.cleanedTo() > before ? 0 : fruitless + 1;
            assertTrue(fruitless <= 3, "the cleaner loops without progress");
        }
        check(replica);
    }

    /** Without faults every follower catches up, and the cleaner leaves one record of each key in the sealed segments. */
    private void converge() throws IOException {
        replicas.forEach(replica -> replica.crashSoon(-1));
        cleanUntilIdle(leader);
        for (long id = 0; id < ModelWorkload.PRODUCERS; id++) {
            var _ = workload.endTransaction(leader, id, epoch, nowMs);
        }
        commit(leader.history.end());
        nowMs += 1000;
        for (ModelReplica replica : replicas) {
            while (replica != leader
                    && (replica.highWatermark < highWatermark || replica.history.end() > highWatermark)) {
                long before = replica.highWatermark;
                fetch(replica);
                assertTrue(replica.highWatermark > before || before == highWatermark, "a follower makes no progress");
            }
            replica.flush();
            cleanUntilIdle(replica);
            long sealed = replica.log.segmentStarts().getLast().offset();
            Set<String> keys = new HashSet<>();
            for (Read read : LogReaders.stored(replica.log, _ -> {})) {
                assertTrue(
                        read.offset() >= sealed
                                || read.offset() < deletedBelow
                                || (!replica.history.at(read.offset()).aborts() && keys.add(read.key())),
                        () -> "never compacted: " + read);
            }
        }
    }
}
