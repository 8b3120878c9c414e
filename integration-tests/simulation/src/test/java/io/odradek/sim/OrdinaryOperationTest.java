package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.app.BrokerCore;
import io.odradek.controller.image.BrokerImage;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Load, short pauses and rolling restarts demote no node, and fence only the one that is paused or restarted. */
@VirtualTime
final class OrdinaryOperationTest {
    private static final long MS = 1_000_000;
    private static final List<SimPartition> PARTITIONS = IntStream.range(0, 6)
            .mapToObj(index -> new SimPartition("t", index))
            .toList();

    @Test
    void noHealthyNodeIsDemotedOrFenced() {
        List<String> failures = new ArrayList<>();
        Seeds.stream(20).forEach(seed -> {
            try {
                new Run(seed).run();
            } catch (IllegalStateException e) {
                failures.add("-Dodradek.seed=%d: %s".formatted(seed, e.getMessage()));
            }
        });
        assertEquals(List.of(), failures);
    }

    private static final class Run {
        private final ScriptedCluster cluster;

        Run(long seed) {
            cluster = new ScriptedCluster(seed, Map.of(), BugHooks.NONE, 4, 1);
        }

        void run() {
            cluster.world.streams().delay(50_000, cluster.random.nextLong(1, 30) * MS);
            cluster.createTopic("t", PARTITIONS.size(), 3, Map.of());
            new IdempotentProducer(cluster.client(), cluster.history, PARTITIONS, 5, 200 * MS, 200).begin();
            for (SimHost restarted : cluster.hosts) {
                for (int i = 0; i < 3; i++) {
                    SimHost paused = activeController();
                    paused.pause();
                    watch(paused, cluster.random.nextInt(800, 1_500));
                    paused.resume();
                    watch(paused, cluster.random.nextInt(2_000, 3_000));
                }
                restarted.stop();
                while (restarted.isUp()) {
                    watch(restarted, 100);
                }
                watch(restarted, 200); // A JVM takes at least this long to start.
                restarted.start();
                watch(restarted, 5_000);
            }
        }

        private SimHost activeController() {
            return cluster.hosts.subList(0, 3).stream()
                    .filter(host -> Objects.requireNonNull(host.controller()).active())
                    .findFirst()
                    .orElseThrow();
        }

        private void watch(SimHost disturbed, int ms) {
            for (int elapsed = 0; elapsed < ms; elapsed += 5) {
                cluster.run(5);
                for (SimHost host : cluster.hosts) {
                    BrokerCore broker = host.broker();
                    boolean fenced = LatestMetadata.of(cluster.hosts)
                            .map(image -> image.brokers().get(host.id()))
                            .filter(BrokerImage::fenced)
                            .isPresent();
                    if ((fenced && host.id() != disturbed.id())
                            || (broker != null && broker.health().status().isDemoted())) {
                        throw new IllegalStateException("broker %d is %s after a disturbance of node %d"
                                .formatted(host.id(), fenced ? "fenced" : "demoted", disturbed.id()));
                    }
                }
            }
        }
    }
}
