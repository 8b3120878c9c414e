package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code log.recovery.max.bytes} on whole nodes: leaders and followers, also while their disks are too slow. */
@VirtualTime
final class BoundedRecoveryTest {
    private static final SimPartition AT = new SimPartition("t", 0);
    private static final int BUDGET = 4_096;

    /** One produce request, or one fetch response of a follower. */
    private static final int APPEND_BYTES_MAX = 4_096;

    @ParameterizedTest
    @ValueSource(strings = {"sync", "page-cache"})
    void aPowerLossAtAnyTimeLeavesNoMoreThanTheBudgetToRead(String policy) throws IOException {
        var cluster = new ScriptedCluster(
                1,
                Map.of(
                        "log.flush.policy",
                        policy,
                        "log.recovery.max.bytes",
                        String.valueOf(BUDGET),
                        "replica.fetch.max.bytes",
                        "2048"),
                BugHooks.NONE);
        cluster.createTopic(AT.topic(), 1, 3, Map.of());
        var producer = new IdempotentProducer(cluster.client(), cluster.history, List.of(AT), 2, 2_000_000, 1_500);
        producer.begin();
        long size = 0;
        for (int step = 0; step < 60; step++) {
            if (step == 20) {
                cluster.hosts.forEach(host -> host.delayIo(150_000_000));
            }
            cluster.run(70);
            for (SimHost host : cluster.hosts) {
                SimDisk disk = host.disk().copy(cluster.random.split());
                disk.crash();
                var info = new OpenInfo(false, 0, 0, 0, 0, true);
                PartitionLog log =
                        PartitionLog.open(disk, DamageCase.LOG_DIR.resolve("t-0"), LogConfig.DEFAULT, info, 0);
                long read = log.unverifiedBytes();
                assertTrue(
                        read <= BUDGET + APPEND_BYTES_MAX,
                        "node %d read %d bytes in step %d".formatted(host.id(), read, step));
                size = log.sizeInBytes();
            }
        }
        assertTrue(size > 10 * BUDGET, "only " + size + " bytes were written");
        cluster.hosts.forEach(host -> host.delayIo(0));
        producer.end();
        cluster.await("every write is acknowledged", 15_000, producer::isDone);
        cluster.shutDown(ScriptedCluster.Shutdown.KILL);
        cluster.hosts.forEach(SimHost::start);
        cluster.awaitInSync();
        cluster.verify(AT);
    }
}
