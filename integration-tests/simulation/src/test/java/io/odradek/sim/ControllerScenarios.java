package io.odradek.sim;

import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.SimHost;
import java.util.List;
import java.util.Map;

/** The scenarios of {@link PlantedBugsTest} for the quorum and its metadata. */
final class ControllerScenarios {
    private ControllerScenarios() {}

    static void powerCut(CheckedCluster cluster) {
        cluster.start(1);
        cluster.cutPower(cluster.controllers());
    }

    /** 20 changes in a row, none of which a later one makes up for. */
    static void manyTopics(CheckedCluster cluster) {
        cluster.start(1);
        for (int i = 0; i < 20; i++) {
            cluster.createTopic("topic" + i, Map.of(), 1);
        }
    }

    static void lostCreateTopicsResponse(CheckedCluster cluster) {
        cluster.start(1);
        // The first topic's directory assignment must not be taken for the request.
        cluster.world.run(1_000);
        boolean[] created = {false};
        new TopicAdmin(cluster.client(), cluster.world).create("second", 1, 1, () -> created[0] = true);
        int controller = cluster.awaitControllerRequest();
        StreamNetwork streams = cluster.world.streams();
        CheckedCluster.BROKERS.forEach(id -> streams.cut(controller, id));
        cluster.world.await(
                "the topic exists", () -> cluster.image().topic("second").isPresent());
        CheckedCluster.BROKERS.forEach(id -> streams.reset(id, controller));
        streams.heal();
        cluster.world.await("the client has its response", () -> created[0]);
    }

    /** Of the two voters that have an entry, one is down and the other returns with a blank disk. The third must not win. */
    static void blankVoterMeetsLaggingVoter(CheckedCluster cluster) {
        cluster.start(1);
        // The voters record each other's directory ids.
        cluster.world.run(1_000);
        List<SimHost> voters = cluster.controllers();
        SimHost blank = voters.get(1);
        SimHost lagging = voters.get(2);
        lagging.kill();
        cluster.createTopic("second", Map.of(), 1);
        voters.forEach(SimHost::kill);
        blank.drives().replace(List.of(Drives.METADATA), cluster.world.random);
        blank.start();
        lagging.start();
        cluster.world.run(5_000);
    }
}
