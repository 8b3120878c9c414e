package io.odradek.testkit.node;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.PoolArenaMetric;
import io.netty.buffer.PooledByteBufAllocator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks what is left at the moment when concurrent clusters have closed, including the buffers of the kit's Netty, which
 * are not visible through its API. {@code LeakIT} measures descriptors and memory.
 */
final class ClusterLeakTest {
    private enum Scenario {
        FAILED_START,
        KILL_AND_PAUSE,
        RESTART,
        TLS
    }

    @Test
    @Timeout(120)
    void closeReturnsWhenThreadsFilesAndBuffersAreReleased(@TempDir Path parent) throws Exception {
        long buffers = pooledBuffers();
        List<Callable<Scenario>> tasks = new ArrayList<>();
        for (Scenario scenario : Scenario.values()) {
            tasks.add(() -> {
                run(scenario, "directory=" + parent);
                return scenario;
            });
        }
        try (ExecutorService pool = Executors.newCachedThreadPool()) {
            for (Future<Scenario> result : pool.invokeAll(tasks)) {
                var _ = result.get();
            }
        }
        // The JDK keeps its schedulers, which another test may have started.
        List<String> threads = clusterThreads(thread -> !thread.getName().startsWith("ForkJoinPool"));
        long leaked = pooledBuffers() - buffers;
        try (Stream<Path> files = Files.list(parent)) {
            assertAll(
                    () -> assertEquals(List.of(), threads),
                    () -> assertEquals(List.of(), files.toList()),
                    () -> assertTrue(leaked <= 0, leaked + " buffers were not released"));
        }
    }

    private static void run(Scenario scenario, String directory) throws Exception {
        if (scenario == Scenario.FAILED_START) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> new HostedCluster(directory, "broker.1.config.authorizer.audit.only=true"));
            return;
        }
        String brokers = scenario == Scenario.KILL_AND_PAUSE ? "brokers=3" : "brokers=1";
        try (var cluster =
                new HostedCluster(directory, brokers, "tls=" + (scenario == Scenario.TLS), "topic.0.name=t")) {
            Map<String, Object> config = cluster.clientConfig();
            String value = "x".repeat(100_000);
            HostedCluster.send(config, "t", value);
            HostedCluster.assertConsumes(config, "g", "t", value);
            if (scenario == Scenario.KILL_AND_PAUSE) {
                cluster.call("kill-broker", "broker=1");
                cluster.call("pause-broker", "broker=2", "wait=false");
            } else if (scenario == Scenario.RESTART) {
                cluster.call("restart-broker", "broker=1");
            }
            // A cluster that is never closed must not keep the JVM alive.
            assertFalse(clusterThreads(Thread::isDaemon).isEmpty());
            assertEquals(List.of(), clusterThreads(thread -> !thread.isDaemon() && !SharedThreads.isShared(thread)));
        }
    }

    private static List<String> clusterThreads(Predicate<Thread> condition) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getThreadGroup() instanceof NodeThreads)
                .filter(condition)
                .map(Thread::getName)
                .toList();
    }

    private static long pooledBuffers() {
        return PooledByteBufAllocator.DEFAULT.metric().directArenas().stream()
                .mapToLong(PoolArenaMetric::numActiveAllocations)
                .sum();
    }
}
