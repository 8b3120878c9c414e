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
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * One random sequence of operations on a partition with up to three replicas. After each step, the affected replica is
 * checked against the model. A tiered run switches tiering on at a random step, from which on the leader compacts the bucket instead.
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
        POWER_CUT_SOON(1),
        UPLOAD(8, true),
        LOCAL_RETENTION(3, true),
        PRUNE(1, true),
        MERGE(1, true),
        COMPACT(8, true),
        SWEEP(3, true),
        LATE_REQUESTS(1, true);

        final int weight;
        final boolean tiered;

        Step(int weight) {
            this(weight, false);
        }

        Step(int weight, boolean tiered) {
            this.weight = weight;
            this.tiered = tiered;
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
    private final int tieredFromStep;
    private @Nullable ModelTier tier;
    private @Nullable ModelRemoteCleaner remoteCleaner;

    ModelRun(long seed, boolean tiered, boolean traces) throws IOException {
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
            replicas.add(new ModelReplica(new SimDisk(random.split()), config, nowMs, random.nextBoolean()));
        }
        leader = replicas.getFirst();
        tieredFromStep = tiered ? Math.max(0, random.nextInt(-STEPS, STEPS)) : -1;
        for (Step step : Step.values()) {
            if (step.tiered && !tiered) {
                continue;
            }
            // Each run omits some of the rare steps and favours others, to reach deeper states.
            int factor = step.weight > 2 ? 1 : RARE_FACTORS.get(random.nextInt(RARE_FACTORS.size()));
            steps.addAll(Collections.nCopies(step.weight * factor, step));
        }
    }

    void run() throws IOException {
        for (int i = 0; i < STEPS + (tieredFromStep < 0 ? 0 : STEPS); i++) {
            if (i == tieredFromStep) {
                activateTiering();
            }
            nowMs += random.nextInt(30);
            Step step = steps.get(random.nextInt(steps.size()));
            ModelReplica replica = switch (step) {
                case WRITE, COMMIT, DELETE_RECORDS, RETENTION, UPLOAD, LOCAL_RETENTION, PRUNE, MERGE, COMPACT, SWEEP ->
                    leader;
                case FETCH ->
                    replicas.get((replicas.indexOf(leader) + random.nextInt(1, Math.max(2, replicas.size())))
                            % replicas.size());
                default -> replicas.get(random.nextInt(replicas.size()));
            };
            if (replica == leader && (step == Step.FETCH || step == Step.REASSIGN)) {
                continue;
            }
            if (tier == null ? step.tiered : step == Step.CLEAN) {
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
        if (tier == null) {
            converge();
        } else {
            convergeTiers(tier);
        }
    }

    private void activateTiering() throws IOException {
        for (ModelReplica replica : replicas) {
            replica.crashSoon(-1);
            replica.clean(Integer.MAX_VALUE);
            replica.producersFrom = deletedBelow;
        }
        tier = new ModelTier(random.split(), deletedBelow);
        if (random.nextInt(4) > 0) {
            remoteCleaner = new ModelRemoteCleaner(random.split(), tier, rules, config.delivery());
        }
        learnFromHead(leader);
    }

    /** What the head covers is committed. */
    private void learnFromHead(ModelReplica replica) {
        if (tier != null
                && replica.log.logEndOffset() >= tier.uploadedTo()
                && replica.history.agreesTo(leader.history) >= Math.min(tier.uploadedTo(), replica.history.end())) {
            replica.highWatermark = Math.max(replica.highWatermark, tier.uploadedTo());
        }
    }

    private void runTierStep(Step step, ModelTier remote) throws IOException {
        switch (step) {
            case UPLOAD -> remote.withFaults(() -> remote.upload(leader, epoch, nowMs));
            case PRUNE -> remote.withFaults(() -> remote.prune(epoch));
            case MERGE ->
                remote.withFaults(
                        random.nextBoolean()
                                ? () -> remote.merge(epoch)
                                : () -> remote.mergeSmall(epoch, Long.MAX_VALUE));
            case COMPACT ->
                remote.withFaults(() -> {
                    var _ = compactRemote(
                            remote, random.nextInt(3) < cleanerSlowness ? random.nextInt(12) : Integer.MAX_VALUE);
                });
            case SWEEP -> remote.withFaults(() -> remote.sweep(epoch, random.nextBoolean()));
            case LATE_REQUESTS -> remote.deliverLateRequests(epoch);
            case LOCAL_RETENTION ->
                deleteLocally(leader.log.retentionStartOffset(
                        new Retention(-1, random.nextInt(300)), remote.uploadedTo(), nowMs));
            default -> throw new AssertionError(step);
        }
    }

    /** Continues or begins a compaction of the bucket; false if there is nothing to compact. */
    private boolean compactRemote(ModelTier remote, int stepsMax) {
        if (remoteCleaner == null) {
            return false;
        }
        long cleanedByAll =
                replicas.stream().mapToLong(one -> one.log.cleanedTo()).reduce(remote.cleanedTo, Math::min);
        try {
            return remoteCleaner.run(leader.log, epoch, cleanedByAll, stepsMax, nowMs);
        } finally {
            compactedBelow = Math.max(compactedBelow, remoteCleaner.plannedTo());
        }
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
            case REASSIGN -> {
                var added = new ModelReplica(new SimDisk(random.split()), config, nowMs, random.nextBoolean());
                added.producersFrom = tier == null ? Long.MAX_VALUE : 0;
                replicas.set(replicas.indexOf(replica), added);
            }
            case UPLOAD, LOCAL_RETENTION, PRUNE, MERGE, COMPACT, SWEEP, LATE_REQUESTS ->
                runTierStep(step, Objects.requireNonNull(tier));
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
        if (tier == null || replica != leader) {
            check(replica, new ReadableLog.Local(replica.log), deletedBelow);
            return;
        }
        learnFromHead(leader);
        // Replicas may have compacted differently before tiering began, so then only one tier may serve an offset.
        long localFrom = compactedBelow > 0 || random.nextBoolean()
                ? tier.uploadedTo()
                : Math.max(tier.startOffset, replica.log.logStartOffset());
        check(replica, new TieredLog(tier.remote(), replica.log, localFrom), tier.startOffset);
        tier.check(leader.history, compactedBelow > 0);
    }

    private void check(ModelReplica replica, ReadableLog log, long startMax) throws IOException {
        var facts = new ReplicaCheck.Facts(
                leader.history, highWatermark, startMax, compactedBelow, rules.deleteRetentionMs(), nowMs);
        replica.withoutCrash(() -> new ReplicaCheck(replica, log, facts, random).run());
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
            learnFromHead(leader);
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
        if (tier != null && restartsAtRemoteEnd(follower, tier)) {
            restartAtRemoteEnd(follower, tier);
        } else if (log.logEndOffset() < start) {
            follower.disown();
            follower.producersFrom = Math.max(follower.producersFrom, start);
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
            if (tier != null) {
                follower.flush();
            }
            log.advanceLogStart(start, nowMs).run();
        }
        if (random.nextInt(3) == 0) {
            follower.flush();
        }
    }

    private boolean restartsAtRemoteEnd(ModelReplica follower, ModelTier remote) {
        long end = follower.log.logEndOffset();
        return remote.manifest.endOffset() > Math.max(end, remote.startOffset)
                && (end < leader.log.logStartOffset() || random.nextInt(4) == 0);
    }

    private void restartAtRemoteEnd(ModelReplica follower, ModelTier remote) throws IOException {
        long end = remote.manifest.endOffset();
        follower.disown();
        follower.producersFrom = Math.max(follower.producersFrom, remote.producersFrom);
        deletedBelow = Math.max(deletedBelow, end);
        follower.log.restartAt(
                end,
                remote.manifest.endEpoch(),
                remote.remote().producersAt(end).join().forRestart());
        follower.highWatermark = end;
    }

    private void deleteBelow(long offset) throws IOException {
        if (tier != null) {
            tier.startOffset = Math.max(tier.startOffset, offset);
        }
        deleteLocally(offset);
    }

    private void deleteLocally(long offset) throws IOException {
        deletedBelow = Math.max(deletedBelow, offset);
        leader.log.advanceLogStart(offset, nowMs).run();
    }

    private void retainTiers(ModelTier remote) throws IOException {
        var retention = new Retention(
                random.nextBoolean() ? -1 : random.nextInt(1500), random.nextBoolean() ? -1 : random.nextInt(4000));
        long start = remote.retentionStartOffset(leader.log, retention, config.delivery(), nowMs);
        var whole = new TieredLog(remote.remote(), leader.log, remote.uploadedTo());
        for (Read read : retention.maxBytes() < 0 ? LogReaders.stored(whole, _ -> {}) : List.<Read>of()) {
            Batch batch = leader.history.at(read.offset());
            Entry entry = batch.entries().get((int) (read.offset() - batch.base()));
            assertTrue(
                    read.offset() >= start || retention.isTooOld(entry.dueMs(), nowMs),
                    () -> "deleted early: " + entry);
        }
        deleteBelow(start);
    }

    private void retain() throws IOException {
        if (tier != null) {
            retainTiers(tier);
            return;
        }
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

    /** Without faults everything is uploaded, every follower catches up, and a sweep leaves no garbage. */
    private void convergeTiers(ModelTier remote) throws IOException {
        replicas.forEach(replica -> replica.crashSoon(-1));
        for (long id = 0; id < ModelWorkload.PRODUCERS; id++) {
            var _ = workload.endTransaction(leader, id, epoch, nowMs);
        }
        commit(leader.history.end());
        for (int attempts = 0; remote.uploadedTo() < highWatermark; attempts++) {
            assertTrue(attempts < 1000, "uploads make no progress");
            remote.upload(leader, epoch, nowMs);
        }
        deleteLocally(highWatermark);
        nowMs += 1000;
        for (int attempts = 0; compactRemote(remote, Integer.MAX_VALUE); attempts++) {
            assertTrue(attempts < 1000, "the compaction of the bucket makes no progress");
        }
        Set<String> keys = new HashSet<>();
        for (Read read : LogReaders.stored(new TieredLog(remote.remote(), leader.log, remote.uploadedTo()), _ -> {})) {
            assertTrue(
                    remoteCleaner == null
                            || read.offset() < remote.startOffset
                            || (!leader.history.at(read.offset()).aborts() && keys.add(read.key())),
                    () -> "never compacted: " + read);
        }
        remote.checkNoGarbageRemains(++epoch);
        for (ModelReplica replica : replicas) {
            if (replica != leader) {
                fetch(replica);
            }
            check(replica);
            assertEquals(highWatermark, replica.log.logEndOffset());
        }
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
