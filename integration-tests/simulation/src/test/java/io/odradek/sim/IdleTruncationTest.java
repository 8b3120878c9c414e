package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.schedule.IdleSettings;
import io.odradek.testing.VirtualTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@VirtualTime
final class IdleTruncationTest {
    @Test
    void aFollowerTruncatesAlthoughAFetchTakesLongerThanItsIdleTime() {
        var script = new TieredScript(Map.of(), 5, 1);
        var configs = Map.of("remote.storage.enable", "false", "min.insync.replicas", "1");
        ScriptedPartition events =
                script.createTopic("t", List.of(List.of(4, 5)), configs).getFirst();
        events.fill(5);
        script.host(4).blockKafkaPort(script.host(5));
        events.produceUncommitted("diverged");
        script.run(200);
        script.kill(4);
        script.await("the follower leads", () -> events.state().leader() == 5);
        assertEquals(5, events.produce(null, "kept"));

        script.host(4).setIdleSettings(new IdleSettings(0, 20_000));
        script.start(4);
        script.await("it is in sync", () -> events.state().isr().contains(4));
    }
}
