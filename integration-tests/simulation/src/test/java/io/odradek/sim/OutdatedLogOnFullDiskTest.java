package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.segment.SegmentFiles;
import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An empty follower that has missed an unclean election must start its log anew, which takes disk space. */
@VirtualTime
final class OutdatedLogOnFullDiskTest {
    private static final int FOLLOWER = 4;
    private static final int LEADER = 5;

    @Test
    void theLogStaysOpenUntilThereIsSpace() throws IOException {
        var script = new TieredScript(Map.of("auto.leader.rebalance.enable", "false"), 5, 1);
        Map<String, String> configs = Map.of(
                "remote.storage.enable", "false", "min.insync.replicas", "1", "unclean.leader.election.enable", "true");
        ScriptedPartition events = script.createTopic("events", List.of(List.of(LEADER, FOLLOWER)), configs)
                .getFirst();
        events.fill(3);
        long end = events.offset(ScriptedPartition.LATEST);
        events.configure(Map.of("retention.ms", "1"));
        events.awaitLocalStart(end);
        events.configure(Map.of("retention.ms", "-1"));
        script.run(1_000);
        Path segment = SegmentFiles.of(events.replica(LEADER).log().directory(), end, SegmentFiles.LOG);
        script.host(FOLLOWER).stop();
        script.await(
                "the follower has written its checkpoints",
                () -> !script.host(FOLLOWER).isUp());
        script.kill(LEADER);
        script.host(LEADER).disk().delete(segment);
        script.start(LEADER);
        script.await("an unclean election", () -> events.state().uncleanLeaderEpoch() > 0);

        SimHost follower = script.host(FOLLOWER);
        for (Path file : follower.disk().files()) {
            if (file.toString().contains("reserve")) {
                follower.disk().delete(file);
            }
        }
        follower.disk().fill(path -> !path.startsWith(Drives.METADATA));
        script.start(FOLLOWER);
        List<String> seenOpen = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            script.run(100);
            ReplicaInspector.each(List.of(follower), (_, replica) -> seenOpen.add(replica.topic()));
        }
        assertTrue(Collections.frequency(seenOpen, "events") > 50, seenOpen::toString);

        follower.disk().capacity(Long.MAX_VALUE);
        script.cluster.awaitInSync();
    }
}
