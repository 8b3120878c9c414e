package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.testing.VirtualTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@VirtualTime
final class MovingSoleReplicaTest {
    @ParameterizedTest
    @ValueSource(strings = {"min.insync.racks", "min.insync.replicas"})
    void writesContinueWhileTheNewReplicaIsNotInSync(String minimum) {
        var script = new TieredScript(Map.of("broker.rack", "a", minimum, "2"), 5, 1);
        ScriptedPartition events = script.createTopic(
                        "events", List.of(List.of(4)), Map.of("remote.storage.enable", "false"))
                .getFirst();
        events.fill(3);
        script.kill(5);
        events.reassign(List.of(5));
        script.run(500);
        events.fill(3);

        script.start(5);
        script.await("the move is complete", () -> events.state().replicas().equals(List.of(5)));
        events.fill(3);
        assertEquals(ScriptedPartition.valuesAt(0, 9), events.values(false));
    }
}
