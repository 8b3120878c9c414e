package io.odradek.sim;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.sim.ScriptedCluster.Shutdown;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.FileFault;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.message.DeleteTopicsRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An intact replica that reports damage keeps its partition offline once another disk is really lost. */
@VirtualTime
final class FalseDamageAlarmTest {
    private static final SimPartition AT = new SimPartition("t", 0);
    private static final Path LOG = DamageCase.LOG_DIR.resolve("t-0");

    private final ScriptedCluster cluster = new ScriptedCluster(1, Map.of("log.roll.ms", "900"), BugHooks.NONE);
    private final SimHost first = cluster.hosts.getFirst();

    @BeforeEach
    void write() {
        cluster.createTopic(AT.topic(), 1, 3, Map.of());
        cluster.produce(AT, 3_000);
    }

    @Test
    void aCrashBeforeAReplicaIsCreated() {
        new TopicAdmin(cluster.client(), cluster.history).create("new", 1, 3, () -> {});
        cluster.await(
                "the topic is committed",
                10_000,
                () -> LatestMetadata.of(cluster.hosts)
                        .flatMap(image -> image.topic("new"))
                        .isPresent());
        cluster.shutDown(Shutdown.POWER_CUT);
        cluster.hosts.forEach(host ->
                FileFault.DELETED.apply(host, DamageCase.LOG_DIR.resolve("new-0"), host.disk(), cluster.random));
        startWithoutAlarm();
    }

    @Test
    void aPowerCutAfterACleanShutdown() {
        for (int round = 0; round < 4; round++) {
            cluster.produce(AT, 300);
            cluster.shutDown(Shutdown.CLEAN_STOP);
            cluster.shutDown(Shutdown.POWER_CUT);
            startWithoutAlarm();
        }
    }

    @Test
    void aCrashRightAfterAReplicaIsDeleted() throws IOException {
        var watermarks = new CheckpointFile(first.disk(), DamageCase.LOG_DIR, CheckpointFile.HIGH_WATERMARKS);
        var name = new CheckpointFile.Partition("t", 0);
        assertTrue(watermarks.read().containsKey(name));
        cluster.client()
                .call(
                        first.id(),
                        DeleteTopicsRequest.builder()
                                .topics(List.of(new DeleteTopicsRequest.DeleteTopicState("t", new UUID(0, 0))))
                                .timeoutMs(2_000)
                                .build(),
                        (short) 6,
                        _ -> {},
                        _ -> {});
        cluster.await(
                "the replica is deleted",
                10_000,
                () -> first.disk().files().stream().noneMatch(file -> file.startsWith(LOG)));
        first.cutPower();
        assertFalse(watermarks.read().containsKey(name), "the next topic of that name would look lost");
    }

    @Test
    void segmentsThatAnEarlierReleaseRewrote() throws IOException {
        cluster.shutDown(Shutdown.CLEAN_STOP);
        SimDisk disk = first.disk();
        List<Path> checksums = disk.list(LOG).stream()
                .filter(file -> file.toString().endsWith(".checksums"))
                .toList();
        disk.rename(checksums.get(1), checksums.getFirst());
        for (String name : List.of(CheckpointFile.HIGH_WATERMARKS, CheckpointFile.RECOVERY_POINTS)) {
            var file = new CheckpointFile(disk, DamageCase.LOG_DIR, name);
            file.write(file.read());
        }
        startWithoutAlarm();
    }

    private void startWithoutAlarm() {
        cluster.hosts.forEach(SimHost::start);
        cluster.awaitInSync();
        for (SimHost host : cluster.hosts) {
            assertEquals(
                    0,
                    requireNonNull(host.broker())
                            .replicas()
                            .integrityStats()
                            .detected()
                            .sum());
        }
    }
}
