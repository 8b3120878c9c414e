package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A broker with three log directories starts, stops and moves replicas while one of them has a fault. */
@VirtualTime
final class FaultyDirectoryTest {
    private static final long FOREVER_NANOS = 3_600_000_000_000L;
    private static final int BROKER = 4;
    private static final Map<String, String> LOCAL = Map.of("remote.storage.enable", "false");

    private final TieredScript script = new TieredScript(Map.of("log.roll.ms", "3600000"), BROKER, 3);
    private final SimHost host = script.host(BROKER);
    private final Path hung = host.drives().logDirs().get(0);
    private final Path healthy = host.drives().logDirs().get(1);
    private final Path spare = host.drives().logDirs().get(2);

    @Test
    void aStartServesTheOtherDirectories() {
        ScriptedPartition last = in(healthy, filled("events", 18)).getLast();
        script.kill(BROKER);
        script.run(4_000);

        host.delayIo(hung, FOREVER_NANOS);
        host.start();
        script.run(35_000);

        assertEquals(1, last.produce(null, "next"));
        assertNull(script.broker(BROKER).replicas().directories().online(hung));
    }

    @Test
    void aSlowDirectoryStaysOnlineAtAStart() {
        ScriptedPartition slow = in(hung, filled("events", 3)).getFirst();
        script.kill(BROKER);
        script.run(4_000);

        host.delayIo(hung, 15_000_000_000L);
        host.start();
        script.run(35_000);
        host.delayIo(hung, 0);
        script.run(15_000);

        assertEquals(1, slow.produce(null, "next"));
    }

    @Test
    void aShutdownIsCleanInTheOtherDirectories() throws IOException {
        filled("events", 3);
        filled("deleted", 3);
        script.configureBrokers(Map.of("deleted.topic.retention.ms", "600000"));
        UUID restored = filled("restored", 3).getFirst().topicId();
        script.deleteTopic("restored");
        script.run(1_000);
        host.delayIo(hung, FOREVER_NANOS);
        script.deleteTopic("deleted");
        script.requestUndelete(new DeletedTopicAddress("restored", restored), "restored");
        script.run(100);

        host.stop();
        script.run(14_000);

        assertTrue(CleanShutdownMarker.take(host.disk(), healthy));
        assertTrue(CleanShutdownMarker.take(host.disk(), spare));
        assertFalse(CleanShutdownMarker.take(host.disk(), hung));
    }

    @Test
    void movesBetweenTheOtherDirectoriesGoOn() {
        List<ScriptedPartition> partitions = filled("events", 24);
        List<ScriptedPartition> stuck = in(spare, partitions);
        List<ScriptedPartition> moved = in(healthy, partitions);
        host.delayIo(hung, 20_000_000_000L);

        stuck.forEach(partition -> move(partition, hung));
        moved.forEach(partition -> move(partition, spare));
        script.run(8_000);

        assertEquals(moved, in(spare, moved));
        assertEquals(stuck, in(spare, stuck));
        host.delayIo(hung, 0);
        script.await("the others have moved", () -> in(hung, stuck).equals(stuck));
    }

    @Test
    void aMoveThatFindsACorruptBatchHasItRepaired() throws IOException {
        ScriptedPartition events =
                script.createTopic("events", List.of(List.of(1, BROKER)), LOCAL).getFirst();
        events.fill(8);
        script.run(2_000); // Until then the batches are read from memory.
        Path log = events.replica(BROKER).log().directory();
        host.disk().flipBit(SegmentFiles.of(log, 0, SegmentFiles.LOG), 440 * Byte.SIZE);
        Path to = log.startsWith(spare) ? healthy : spare;

        for (int attempt = 0; attempt < 2; attempt++) {
            move(events, to);
            script.run(3_000);
        }

        assertEquals(List.of(events), in(to, List.of(events)));
        events.moveLeaderTo(BROKER);
        assertEquals(ScriptedPartition.valuesAt(0, 8), events.values(false));
    }

    private List<ScriptedPartition> filled(String topic, int count) {
        List<ScriptedPartition> partitions =
                script.createTopic(topic, Collections.nCopies(count, List.of(BROKER)), LOCAL);
        partitions.forEach(partition -> partition.fill(1));
        return partitions;
    }

    private static List<ScriptedPartition> in(Path directory, List<ScriptedPartition> partitions) {
        return partitions.stream()
                .filter(partition -> partition
                        .findReplica(BROKER)
                        .filter(replica -> replica.log().directory().startsWith(directory))
                        .isPresent())
                .toList();
    }

    private void move(ScriptedPartition partition, Path to) {
        script.broker(BROKER)
                .replicas()
                .moveReplica(
                        partition.at.topic(),
                        partition.at.partition(),
                        Optional.of(partition.topicId()),
                        to.toString(),
                        _ -> {});
    }
}
