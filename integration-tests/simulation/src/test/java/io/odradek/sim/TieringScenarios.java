package io.odradek.sim;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.io.SimObjectStore.Operation;
import io.odradek.sim.node.SimStore;

/** The scenarios of {@link PlantedBugsTest} for the commit of an upload. Broker 1 leads, and has committed one before. */
final class TieringScenarios {
    private TieringScenarios() {}

    /** The sweep that follows the first commit lists the second upload before that is committed. */
    static void commitArrivesAfterSweep(CheckedCluster cluster) {
        uploadTwice(cluster);
        holdCommit(cluster);
        // Local retention lists them too, soon after the first commit.
        cluster.world.run(500);
        SimStore store = cluster.world.store();
        long listings = store.requests(Operation.LIST);
        cluster.world.await("a sweep lists the keys", () -> store.requests(Operation.LIST) > listings);
        cluster.world.run(100);
        deliverCommit(cluster);
    }

    /** The new leader cannot reach the store, so the old leader's commit still expects the current generation. */
    static void commitArrivesAfterFailover(CheckedCluster cluster) {
        uploadTwice(cluster);
        holdCommit(cluster);
        cluster.world.store().outage(2, Fault.THROTTLED);
        cluster.kill(1);
        cluster.awaitLeader(2);
        deliverCommit(cluster);
        cluster.world.store().heal();
    }

    /** The response is held back until the attempt has timed out, which takes 2 s. */
    static void commitArrivesTwice(CheckedCluster cluster) {
        uploadTwice(cluster);
        cluster.world.streams().cut(cluster.awaitControllerRequest(), 1);
        cluster.world.run(2_010);
        deliverCommit(cluster);
    }

    /** Returns when the second upload has begun. */
    private static void uploadTwice(CheckedCluster cluster) {
        cluster.withTiering().start(1, 2);
        // The sweep that follows the election passes.
        cluster.world.run(3_000);
        cluster.produce();
        cluster.world.await("the first upload is committed", () -> generation(cluster) > 0);
        SimStore store = cluster.world.store();
        long puts = store.requests(Operation.PUT);
        cluster.send();
        cluster.world.await("the second upload begins", () -> store.requests(Operation.PUT) > puts);
    }

    private static void holdCommit(CheckedCluster cluster) {
        cluster.world.streams().cut(1, cluster.awaitControllerRequest());
    }

    private static void deliverCommit(CheckedCluster cluster) {
        cluster.world.streams().heal();
        cluster.world.run(500);
    }

    private static long generation(CheckedCluster cluster) {
        ClusterImage image = cluster.image();
        RemoteLogHead head = image.tiering()
                .head(
                        image.topic(CheckedCluster.PARTITION.topic())
                                .orElseThrow()
                                .id(),
                        0);
        return head == null ? 0 : head.generation();
    }
}
