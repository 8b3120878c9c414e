package io.odradek.tools.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.balance.plan.BalancePlan;
import io.odradek.tools.balance.plan.BrokerModel;
import io.odradek.tools.balance.run.BalanceProgress;
import io.odradek.tools.cli.CommandResult;
import io.odradek.tools.cli.TopicPattern;
import io.odradek.tools.partitions.PartitionJson;
import io.odradek.tools.state.LogDirView;
import io.odradek.tools.state.PartitionView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BalancePartsTest {
    private static final TopicPartition P = new TopicPartition("t", 0);
    private static final BalanceOptions GOALS = new BalanceOptions(10, 1 << 20, 100, 5, new TopicPattern(null, false));

    private final WriteRateEstimator rates = new WriteRateEstimator();

    /** Two brokers, and four partitions of 100 MiB on the first. */
    private static ClusterSnapshot imbalanced() {
        var brokers = Stream.of(1, 2)
                .map(id -> new BrokerModel(id, "", List.of(new BrokerModel.Directory("/a", 1L << 40, false, Set.of()))))
                .toList();
        var snapshot = new ClusterSnapshot(
                brokers, new TreeMap<>(PartitionJson.ORDER), new HashMap<>(), new HashSet<>(), Map.of());
        for (int p = 0; p < 4; p++) {
            var id = new TopicPartition("t", p);
            snapshot.placements().put(id, new PartitionView(id, 1, List.of(1), List.of(1)));
            snapshot.sizes().put(id, 100L << 20);
        }
        return snapshot;
    }

    @ParameterizedTest
    @CsvSource({"5000,5000", "' 50 MB/s ',50000000", "1.5kib,1536", "2G,2000000000"})
    void ratesAreParsedWithUnits(String typed, long rate) {
        assertEquals(rate, BalanceUnits.rate("--throttle", typed));
    }

    @ParameterizedTest
    @CsvSource({
        "--throttle 0,above 0",
        "--throttle 5Mbit,bytes per second",
        "--tolerance 0.1,from 1 to 100",
        "--stop --execute,at most one",
        "--rollback --topic t,whole of the latest run",
        "--max-moves 0,from 1 to 5000",
        "--execute,bootstrap-server"
    })
    void invalidArgumentsAreRejectedWithTheReason(String args, String cause) {
        CommandResult result = CommandResult.run(new BalanceCommand(), args.split(" "));
        assertEquals(1, result.status());
        assertTrue(result.firstErrorLine().contains(cause), result.err());
    }

    @Test
    void retentionDoesNotHideWrites() {
        rates.add(Map.of(P, new WriteRateEstimator.LogSample(10_000, 0, 100)), 0);
        rates.add(Map.of(P, new WriteRateEstimator.LogSample(11_000, 0, 110)), 1000);
        assertEquals(1000, rates.of(P), 1e-6);
        rates.add(Map.of(P, new WriteRateEstimator.LogSample(4_000, 100, 140)), 2000);
        assertEquals(2000, rates.of(P), 1e-6);
    }

    @Test
    @SuppressWarnings("NullAway") // A log directory without an error has a null error.
    void tenPercentOfADiskStaysFreeAndCordonsAreReadFromTheConfig() {
        var described =
                LogDirView.of("/d/a", new LogDirDescription(null, Map.of(P, new ReplicaInfo(700, 0, false)), -1, 300));
        assertEquals(
                new BrokerModel.Directory("/d/a", 200, false, Set.of()), ClusterSnapshot.directory(described, "/a"));
        assertEquals(
                Set.of(P), ClusterSnapshot.directory(described, "/x, /d/a/").toDrain());
    }

    @Test
    void continuousBalancingActsInTheSecondRoundAndAppliesACooldown() {
        var hysteresis = new BalanceHysteresis();
        Set<TopicPartition> moved = new HashSet<>();
        for (int run = 0; run < 2; run++) {
            assertTrue(hysteresis.decide(imbalanced(), rates, GOALS, 0).isEmpty());
            BalancePlan plan = hysteresis.decide(imbalanced(), rates, GOALS, 0).orElseThrow();
            plan.moves().forEach(move -> assertTrue(moved.add(move.partition())));
            hysteresis.recordMoves(plan, 0);
        }
        assertTrue(hysteresis
                .decide(imbalanced(), rates, GOALS, BalanceHysteresis.COOLDOWN_MS)
                .isEmpty());
        assertTrue(hysteresis
                .decide(imbalanced(), rates, GOALS, BalanceHysteresis.COOLDOWN_MS)
                .isPresent());
    }

    @Test
    void continuousBalancingSkipsAnUnhealthyCluster() {
        ClusterSnapshot reassigned = imbalanced();
        reassigned.moving().add(P);
        ClusterSnapshot unhealthy = imbalanced();
        unhealthy.placements().put(P, new PartitionView(P, 1, List.of(1, 2), List.of(1)));
        var hysteresis = new BalanceHysteresis();
        for (ClusterSnapshot snapshot : List.of(reassigned, reassigned, unhealthy, unhealthy)) {
            assertTrue(hysteresis.decide(snapshot, rates, GOALS, 0).isEmpty());
        }
    }

    @Test
    void planShowsCostGainAndEstimate() {
        var lines = PlanFormatter.lines(imbalanced().plan(rates, GOALS, _ -> false), GOALS, List.of());
        assertEquals(
                "1|-|400.0 MiB -> 200.0 MiB|0 B|4 -> 2|4 -> 2|0 B|200.0 MiB|",
                lines.get(1).replaceAll(" *\t", "|"));
        assertEquals(
                "Largest deviation from the mean: size 100 % -> 0 %, writes 0 %, leaders 100 % -> 0 %.", lines.get(3));
        assertTrue(lines.get(4).endsWith("200.0 MiB to copy, at least 3 min at 1.0 MiB/s per broker."), lines.get(4));
        assertEquals(
                "1 of 9 moves, 1.0 KiB of 4.0 KiB, about 30 s left",
                BalanceReporter.text(new BalanceProgress(1, 9, 1024, 4096, 10_000)));
    }
}
