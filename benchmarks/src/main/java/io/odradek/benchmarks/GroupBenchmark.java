package io.odradek.benchmarks;

import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;

/**
 * Measures rebalances of a group with 100 members and 1,000 partitions: at the start, when one member joins and when
 * one leaves. Also measures the time until every member can commit again after kill -9 of the coordinator. All settings
 * have their defaults, including {@code group.initial.rebalance.delay.ms}.
 */
final class GroupBenchmark implements Benchmark {
    private static final String TOPIC = "shared-by-many";
    private static final int PARTITIONS = 1_000;
    private static final int MEMBERS = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Override
    public void run(Trial trial) throws Exception {
        for (String protocol : List.of("classic", "consumer")) {
            try (var cluster = trial.start()) {
                cluster.createTopic(TOPIC, PARTITIONS, 3, Map.of());
                new Run(trial, cluster, protocol).measure();
            }
        }
    }

    private record Run(Trial trial, ProcessCluster cluster, String protocol) {
        void measure() throws Exception {
            List<GroupMember> members = new ArrayList<>();
            try {
                CpuTime before = CpuTime.of(cluster);
                long start = System.nanoTime();
                for (int i = 0; i < MEMBERS; i++) {
                    members.add(join());
                }
                awaitAssigned(members);
                trial.addSince(name("all members join"), start);
                trial.add(
                        name("all members join"),
                        Unit.CPU_SECONDS,
                        CpuTime.of(cluster).since(before).sum());

                start = System.nanoTime();
                members.add(join());
                awaitAssigned(members);
                trial.addSince(name("one more joins"), start);

                start = System.nanoTime();
                members.removeLast().close();
                awaitAssigned(members);
                trial.addSince(name("one leaves"), start);

                NodeProcess coordinator = coordinator();
                long killed = System.nanoTime();
                coordinator.kill();
                Await.until(
                        "every member commits again",
                        TIMEOUT,
                        () -> members.stream().allMatch(m -> m.hasCommittedSince(killed)));
                trial.addSince(name("every member commits again after kill -9 of the coordinator"), killed);
            } finally {
                members.parallelStream().forEach(GroupMember::close);
            }
        }

        private GroupMember join() {
            return new GroupMember(
                    cluster.client(Map.of(
                            "group.id",
                            "group-" + protocol,
                            "group.protocol",
                            protocol,
                            "enable.auto.commit",
                            "false",
                            "auto.offset.reset",
                            "earliest")),
                    TOPIC);
        }

        private static void awaitAssigned(List<GroupMember> members) {
            Await.until(
                    PARTITIONS + " partitions are assigned to " + members.size() + " members",
                    TIMEOUT,
                    () -> members.stream().allMatch(m -> m.owned() > 0)
                            && members.stream().mapToInt(GroupMember::owned).sum() == PARTITIONS);
        }

        private NodeProcess coordinator() throws Exception {
            try (var admin = cluster.admin()) {
                ConsumerGroupDescription group = admin.describeConsumerGroups(List.of("group-" + protocol))
                        .all()
                        .get()
                        .values()
                        .iterator()
                        .next();
                return cluster.node(group.coordinator().id());
            }
        }

        private String name(String what) {
            return "100 members, 1,000 partitions, %s protocol: %s".formatted(protocol, what);
        }
    }
}
