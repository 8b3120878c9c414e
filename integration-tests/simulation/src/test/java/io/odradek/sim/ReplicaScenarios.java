package io.odradek.sim;

import static io.odradek.sim.CheckedCluster.PARTITION;
import static io.odradek.sim.CheckedWorld.MS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.node.Drives;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** The scenarios of {@link PlantedBugsTest} for logs, replication and replaced disks. */
final class ReplicaScenarios {
    private ReplicaScenarios() {}

    static void powerCut(CheckedCluster cluster) {
        cluster.start(1);
        cluster.produce();
        cluster.produce();
        cluster.cutPower(List.of(cluster.broker(1)));
    }

    static void powerCutWithoutJournal(CheckedCluster cluster) {
        powerCut(cluster.with("log.journal.bytes", 0));
    }

    /** The follower has fetched a batch but not flushed it, and returns alone as an eligible replica. */
    static void powerCutWithSlowFollower(CheckedCluster cluster) {
        cluster.with("min.insync.replicas", 2).start(1, 2);
        cluster.produce();
        cluster.broker(2).delayIo(1_000 * MS);
        sendTo(cluster, 2);
        // A follower reports its offsets after a flush, or on a new connection.
        cluster.world.streams().reset(2, 1);
        cluster.world.run(500);
        cluster.cutPower(List.of(cluster.broker(1), cluster.broker(2)));
        cluster.broker(2).delayIo(0);
        restartAlone(cluster, 2);
    }

    /** The old leader returns with another record at the last offset than its successor, which has restarted meanwhile. */
    static void divergentLeaderReturns(CheckedCluster cluster) {
        cluster.start(1, 2);
        cluster.produce();
        cluster.broker(1).blockKafkaPort(cluster.broker(2));
        appendOn(cluster, 1);
        cluster.world.run(100);
        cluster.kill(1);
        appendOn(cluster, 2);
        cluster.stop(2);
        cluster.restart(2);
    }

    /** Broker 2 takes over with a batch that broker 3, which is still in the ISR, has not fetched. */
    static void failoverWithLaggingFollower(CheckedCluster cluster) {
        cluster.start(1, 2, 3);
        cluster.produce();
        cluster.broker(1).blockKafkaPort(cluster.broker(3));
        cluster.broker(2).blockKafkaPort(cluster.broker(3));
        sendTo(cluster, 2);
        cluster.world.run(100);
        cluster.kill(1);
        cluster.awaitLeader(2);
        cluster.world.run(100);
    }

    /** Both followers have missed a batch, and only broker 2 can fetch it. */
    static void oneFollowerCatchesUp(CheckedCluster cluster) {
        cluster.start(1, 2, 3);
        cluster.kill(2);
        cluster.kill(3);
        cluster.produce();
        cluster.broker(1).blockKafkaPort(cluster.broker(3));
        cluster.restart(3);
        cluster.restart(2);
        cluster.world.await(
                "broker 2 rejoins the ISR",
                () -> cluster.partition(PARTITION).isr().contains(2));
        cluster.world.run(100);
    }

    /** The script itself is the bug. */
    static void followerDropsCommittedRecords(CheckedCluster cluster) {
        cluster.start(1, 2);
        cluster.produce();
        cluster.awaitReplica(
                2, "knows the high watermark", replica -> replica.replica().highWatermark() > 0);
        cluster.broker(1).blockKafkaPort(cluster.broker(2));
        cluster.world.run(100);
        PartitionAccess follower =
                cluster.replicas(2, PARTITION.topic()).findAny().orElseThrow();
        assertDoesNotThrow(() -> follower.log().truncateTo(0));
        follower.replica().onTruncated();
        cluster.world.run(100);
    }

    static void manyCheckpoints(CheckedCluster cluster) {
        cluster.with("replica.high.watermark.checkpoint.interval.ms", 20).start(1);
        var producer = new IdempotentProducer(cluster.client(), cluster.world, List.of(PARTITION), 1, 20 * MS, 1_500);
        producer.begin();
        cluster.world.run(5_000);
        producer.end();
        cluster.world.await("every write is acknowledged", producer::isDone);
    }

    static void blankDisk(CheckedCluster cluster) {
        cluster.start(1, 2);
        swapDiskOfLastReplica(cluster, logDir -> cluster.broker(1).drives().replace(logDir, cluster.world.random));
    }

    static void missingDisk(CheckedCluster cluster) {
        cluster.start(1, 2);
        swapDiskOfLastReplica(cluster, _ -> {});
    }

    static void olderDisk(CheckedCluster cluster) {
        cluster.start(1, 2);
        cluster.produce();
        cluster.stop(1);
        Drives older = cluster.broker(1).drives().copy(cluster.world.random.split(), false);
        cluster.recover();
        swapDiskOfLastReplica(cluster, logDir -> cluster.broker(1).drives().putBack(older.takeOut(logDir)));
    }

    /** Only broker 1 has the last batch. It starts once with whatever {@code mount} puts in place of that disk. */
    private static void swapDiskOfLastReplica(CheckedCluster cluster, Consumer<List<Path>> mount) {
        cluster.kill(2);
        cluster.produce();
        Drives drives = cluster.broker(1).drives();
        Path log = cluster.replicas(1, PARTITION.topic())
                .findAny()
                .orElseThrow()
                .log()
                .directory();
        List<Path> logDir = drives.logDirs().stream().filter(log::startsWith).toList();
        cluster.kill(1);
        Drives.RemovedDrives original = drives.takeOut(logDir);
        mount.accept(logDir);
        restartAlone(cluster, 1);
        cluster.kill(1);
        drives.putBack(original);
    }

    /** Gives it time to open its replica, for which it has no peer to fetch from. */
    private static void restartAlone(CheckedCluster cluster, int broker) {
        cluster.restart(broker);
        cluster.world.run(500);
    }

    /** Writes one record with acks=1. */
    private static void appendOn(CheckedCluster cluster, int leader) {
        ProduceRequest request = cluster.produceRequest(PARTITION, new BatchBuilder(), new RecordId(leader, 0))
                .acks((short) 1)
                .build();
        cluster.retry(leader, request, 11, ProduceResponse.class, CheckedCluster::errorCode);
    }

    /** Returns once the broker has appended a new batch. */
    private static void sendTo(CheckedCluster cluster, int broker) {
        long end = cluster.replicas(broker, PARTITION.topic())
                .findAny()
                .orElseThrow()
                .log()
                .logEndOffset();
        cluster.send();
        cluster.awaitReplica(broker, "has the batch", replica -> replica.log().logEndOffset() > end);
    }
}
