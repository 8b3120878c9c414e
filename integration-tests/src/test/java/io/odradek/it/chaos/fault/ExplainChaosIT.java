package io.odradek.it.chaos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.chaos.environment.ChaosEnvironment;
import io.odradek.it.chaos.environment.ProcessEnvironment;
import io.odradek.it.chaos.workload.Workload;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.explain.ExplainResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Injects each kind of fault that the chaos harness can draw here into a cluster under its workload, holds it, and runs
 * {@code kafka-explain.sh} once without telling it anything. {@code -Dchaos.explain=N} runs every kind N times;
 * {@code -Dchaos.faults=A,B} and {@code -Dchaos.seed} select the faults. The report is {@code target/chaos/explain/report.md}.
 */
@EnabledIfSystemProperty(named = "chaos.explain", matches = ".+", disabledReason = "enable with -Dchaos.explain=1")
final class ExplainChaosIT {
    private static final Path HOME = Path.of("target/chaos/explain").toAbsolutePath();
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(90);
    private static final double MIN_HIT_RATE = 0.8;

    /** The healthy cluster is diagnosed before every so many faults, and at the end. */
    private static final int FAULTS_PER_CONTROL = 5;

    private final ExplainScore score = new ExplainScore();
    private boolean corrupted;

    @Test
    void namesTheInjectedFaultAndGivesNoHarmfulAdvice() throws Exception {
        long seed = Long.getLong("chaos.seed", 1);
        System.out.println("Replay with -Dchaos.seed=" + seed);
        Files.createDirectories(HOME);
        try (ChaosEnvironment environment = new ProcessEnvironment(
                        ClusterSpec.combined("explain-chaos", 3),
                        Distribution.underTest(),
                        HOME.resolve("disks"),
                        true);
                Workload _ = Workload.start(environment, seed);
                var poller = new HealthPoller(environment, List.of(Workload.TOPIC));
                Admin admin = Admin.create(
                        environment.client(Map.of("request.timeout.ms", "3000", "default.api.timeout.ms", "10000")))) {
            environment.limitations().forEach(limitation -> System.out.println("Without: " + limitation));
            Set<FaultKind> kinds = FaultKind.possible(wanted(), environment.capabilities());
            var factory = new FaultFactory(new FaultTargets(environment, poller), admin, Workload.partitions());
            var rounds = FaultPlan.longRunning(seed, kinds, kinds.size() * Integer.getInteger("chaos.explain"), 0)
                    .rounds();
            for (int i = 0; i <= rounds.size(); i++) {
                awaitHealthy(poller, admin);
                if (i % FAULTS_PER_CONTROL == 0 || i == rounds.size()) {
                    awaitStableGroups(admin);
                    diagnose(environment, "no fault", "nobody", FaultTruth.HEALTHY);
                }
                if (i < rounds.size()) {
                    FaultPlan.PlannedFault planned = rounds.get(i).faults().getFirst();
                    if (!FaultTruth.of(planned.kind(), "").isFault()) {
                        awaitStableGroups(admin);
                    }
                    inject(environment, planned.kind(), factory.choose(planned).orElseThrow());
                }
            }
        }
        assertEquals(List.of(), score.destructiveAdvice());
        assertEquals(List.of(), score.falseAlarms());
        assertTrue(score.hitRate() >= MIN_HIT_RATE, "the hit rate is " + score.hitRate());
    }

    private static List<FaultKind> wanted() {
        String names = System.getProperty("chaos.faults", "");
        return names.isEmpty()
                ? List.of(FaultKind.values())
                : Stream.of(names.split(",")).map(FaultKind::valueOf).toList();
    }

    /** The poller watches only the main topic. */
    private static void awaitHealthy(HealthPoller poller, Admin admin) {
        assertTrue(poller.awaitHealthy(RECOVERY_TIMEOUT), poller::problems);
        Await.until("every replica is in sync", RECOVERY_TIMEOUT, () -> ProcessCluster.isInSync(admin));
    }

    /** A member that was closed during a fault blocks its group until its session or the rebalance times out, and the tool rightly says so. */
    private static void awaitStableGroups(Admin admin) {
        Await.until(
                "every group is stable",
                Duration.ofMinutes(6),
                () -> admin.listGroups().all().get().stream()
                        .flatMap(group -> group.groupState().stream())
                        .allMatch(Set.of(GroupState.STABLE, GroupState.EMPTY)::contains));
    }

    private void inject(ChaosEnvironment environment, FaultKind kind, Fault fault) throws Exception {
        corrupted |= kind == FaultKind.DAMAGE_FILE;
        // An older copy of a disk takes effect only with the restart that ends this fault.
        boolean afterEnd = kind == FaultKind.SET_BACK_DISK;
        try {
            fault.begin();
            Thread.sleep(holdMs(kind));
            if (!afterEnd) {
                diagnose(environment, kind.title(), fault.target(), FaultTruth.of(kind, fault.target()));
            }
        } finally {
            fault.end();
        }
        if (afterEnd) {
            diagnose(environment, kind.title(), fault.target(), FaultTruth.of(kind, fault.target()));
        }
    }

    /** About as long as the cluster itself needs to notice: a demotion takes 3 s after the first failed probe. */
    private static long holdMs(FaultKind kind) {
        return switch (kind) {
            case CUT_ONE_WAY, CUT_BOTH_WAYS, BLOCK_FOLLOWERS, STICK_DISK, SLOW_DISK -> 5_000;
            case KILL_ALL_LOSE_ONE -> 10_000;
            case TERMINATE_ALL -> 4_000;
            default -> 2_000;
        };
    }

    private void diagnose(ChaosEnvironment environment, String kind, String target, FaultTruth truth) throws Exception {
        String bootstrap = String.valueOf(environment.client(Map.of()).get("bootstrap.servers"));
        ExplainResult result = ExplainResult.run(List.of("--bootstrap-server", bootstrap, "--json"));
        System.out.println(score.add(kind, target, truth, result, corrupted));
        Files.writeString(HOME.resolve("report.md"), score.report());
    }
}
