package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.environment.ChaosEnvironment;
import io.odradek.it.chaos.environment.ChaosNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The fault injector (Jepsen's "nemesis"). Executes a plan round by round until the time is up, and leaves all faults
 * repaired. Confined to one thread.
 */
public final class Nemesis implements AutoCloseable {
    private static final Map<String, String> ADMIN_CONFIG =
            Map.of("request.timeout.ms", "5000", "default.api.timeout.ms", "15000");
    private static final Duration RECURRENCE_CHECK_INTERVAL = Duration.ofSeconds(15);

    private final HealthPoller poller;
    private final FaultTargets targets;
    private final Admin admin;
    private final FaultFactory faultFactory;
    private final Consumer<String> log;
    private final List<FaultRecord> done = new ArrayList<>();
    private final Map<FaultKind, ActiveFault> lastOfKind = new EnumMap<>(FaultKind.class);
    private final List<String> crashes = new ArrayList<>();
    private final List<String> diskFullCrashes = new ArrayList<>();

    /**
     * @param partitions the partitions that leader and replica moves apply to
     * @param log receives a message as each fault begins and ends
     */
    public Nemesis(
            ChaosEnvironment environment, HealthPoller poller, List<TopicPartition> partitions, Consumer<String> log) {
        this.poller = poller;
        this.targets = new FaultTargets(environment, poller);
        this.admin = Admin.create(environment.client(ADMIN_CONFIG));
        this.faultFactory = new FaultFactory(targets, admin, partitions);
        this.log = log;
    }

    /** A fault in progress. */
    private static final class ActiveFault {
        final FaultPlan.PlannedFault planned;

        @Nullable
        Fault fault;

        long beganNanos;
        long endedNanos;
        boolean unrepaired;
        String error = "";

        ActiveFault(FaultPlan.PlannedFault planned) {
            this.planned = planned;
        }
    }

    private record Step(long atMs, ActiveFault active, boolean begin) {}

    /**
     * Returns false, and injects no more faults, if the cluster is not healthy after being left alone for
     * {@code recoveryTimeout}. A later fault could unblock whatever is stuck and hide the bug.
     */
    public boolean run(FaultPlan plan, Duration time, Duration recoveryTimeout) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        for (FaultPlan.Round round : plan.rounds()) {
            if (System.nanoTime() >= end) {
                break;
            }
            if (!run(round, recoveryTimeout)) {
                return false;
            }
        }
        return true;
    }

    private boolean run(FaultPlan.Round round, Duration recoveryTimeout) throws InterruptedException {
        boolean healthyBefore = poller.isHealthyNow();
        long start = System.nanoTime();
        var steps = new ArrayList<Step>();
        for (FaultPlan.PlannedFault planned : round.faults()) {
            var active = new ActiveFault(planned);
            steps.add(new Step(planned.afterMs(), active, true));
            steps.add(new Step(planned.afterMs() + planned.holdMs(), active, false));
        }
        steps.sort(Comparator.comparingLong(Step::atMs));
        for (Step step : steps) {
            TimeUnit.NANOSECONDS.sleep(start + step.atMs * 1_000_000 - System.nanoTime());
            if (step.begin) {
                begin(step.active);
            } else {
                end(step.active);
            }
        }
        // Retry the repairs whose admin requests failed while another fault was active.
        steps.stream().filter(step -> step.begin && step.active.unrepaired).forEach(step -> end(step.active));
        restartCrashedNodes(
                round,
                steps.stream()
                        .filter(Step::begin)
                        .map(s -> s.active.fault)
                        .filter(Objects::nonNull)
                        .toList());
        boolean healthy = round.awaitRecovery() && awaitHealthy(recoveryTimeout);
        TimeUnit.MILLISECONDS.sleep(round.restMs());
        long nextFaultNanos = System.nanoTime();
        List<ActiveFault> injected = steps.stream()
                .filter(Step::begin)
                .map(Step::active)
                .filter(this::happened)
                .toList();
        for (ActiveFault active : injected) {
            Fault fault = active.fault;
            done.add(new FaultRecord(
                    active.planned.kind(),
                    fault == null ? "nobody" : fault.target(),
                    active.beganNanos,
                    active.endedNanos,
                    nextFaultNanos,
                    healthy,
                    injected.size() == 1 && healthyBefore,
                    active.error));
        }
        return healthy || !round.awaitRecovery();
    }

    /** Waits until every replica is in sync, and meanwhile repairs again any fault that has recurred. */
    public boolean awaitHealthy(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!poller.awaitHealthy(RECURRENCE_CHECK_INTERVAL)) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (System.nanoTime() >= deadline) {
                return false;
            }
            lastOfKind.values().forEach(active -> attempt(active, () -> repairIfRecurred(active)));
        }
        return true;
    }

    private void repairIfRecurred(ActiveFault active) throws Exception {
        Fault fault = Objects.requireNonNull(active.fault);
        if (fault.hasRecurred()) {
            log.accept(active.planned.kind().title() + ": a timed-out request was applied late; repairing again");
            fault.end();
        }
    }

    private boolean happened(ActiveFault active) {
        return active.fault != null;
    }

    private void begin(ActiveFault active) {
        Fault fault = faultFactory.choose(active.planned).orElse(null);
        if (fault == null) {
            log.accept(active.planned.kind().title() + ": no suitable target");
            return;
        }
        active.fault = fault;
        lastOfKind.put(active.planned.kind(), active);
        active.beganNanos = System.nanoTime();
        log.accept(
                "%s: %s, for %d ms".formatted(active.planned.kind().title(), fault.target(), active.planned.holdMs()));
        attempt(active, fault::begin);
    }

    private void end(ActiveFault active) {
        Fault fault = active.fault;
        if (fault != null) {
            active.unrepaired = !attempt(active, fault::end);
            active.endedNanos = System.nanoTime();
        }
    }

    private interface Attempt {
        void run() throws Exception;
    }

    /** Admin requests may fail in an impaired cluster. That is recorded and does not fail the run. */
    private boolean attempt(ActiveFault active, Attempt attempt) {
        try {
            attempt.run();
            return true;
        } catch (Exception e) {
            active.error = String.valueOf(e.getCause() == null ? e : e.getCause());
            log.accept(active.planned.kind().title() + ": " + active.error);
            return false;
        }
    }

    /** Restarts the nodes that exited without being killed. */
    private void restartCrashedNodes(FaultPlan.Round round, List<Fault> faults) {
        for (ChaosNode node : targets.crashedNodes()) {
            boolean full = faults.stream()
                    .anyMatch(f -> f instanceof DiskFaults.ImpairedDisk impaired
                            && impaired.condition() == DiskFaults.DiskCondition.FULL
                            && impaired.node().id() == node.id());
            String crash = "node %d exited unexpectedly during %s"
                    .formatted(
                            node.id(),
                            round.faults().stream().map(f -> f.kind().title()).toList());
            (full ? diskFullCrashes : crashes).add(crash);
            log.accept(crash);
            targets.start(node);
        }
    }

    /** Records the nodes that exited since the last round as crashes. */
    public void recordCrashedNodes() {
        targets.crashedNodes().forEach(m -> crashes.add("node %d was dead at the end".formatted(m.id())));
    }

    public List<FaultRecord> faults() {
        return done;
    }

    /** Descriptions of the nodes that exited while their own disk was full. */
    public List<String> diskFullCrashes() {
        return diskFullCrashes;
    }

    /** Descriptions of the other nodes that exited without being killed. */
    public List<String> crashes() {
        return crashes;
    }

    @Override
    public void close() {
        admin.close(Duration.ofSeconds(1));
    }
}
