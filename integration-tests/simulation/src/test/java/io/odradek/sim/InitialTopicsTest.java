package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.Uuids;
import io.odradek.sim.node.BugHooks;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.MetadataRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A simulated broker never creates its {@code initial.topics}, so a client always comes first. */
@VirtualTime
final class InitialTopicsTest {

    @Test
    void aClientThatComesFirstCreatesTheTopicAsItIsDeclared() {
        var cluster = new ScriptedCluster(1, Map.of("initial.topics", "state:6:2:compact"), BugHooks.NONE, 3, 1);
        var request = MetadataRequest.builder()
                .topics(List.of(new MetadataRequest.MetadataRequestTopic(Uuids.ZERO, "state")))
                .allowAutoTopicCreation(true)
                .build();
        List<Response> responses = new ArrayList<>();
        cluster.client().call(1, request, 12, responses::add, _ -> {});
        cluster.await("the response", 20_000, () -> !responses.isEmpty());

        ClusterImage image = LatestMetadata.of(cluster.hosts).orElseThrow();
        assertEquals(6, image.topic("state").orElseThrow().partitions().size());
        assertEquals(Map.of("cleanup.policy", "compact"), image.configsOf(ConfigResource.topic("state")));
    }
}
