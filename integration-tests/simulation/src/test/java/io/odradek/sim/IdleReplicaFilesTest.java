package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.broker.replica.partition.IdleSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Files that are opened without activating their replica are closed again. */
final class IdleReplicaFilesTest {
    private static final int BROKER = 4;

    private final TieredScript script = new TieredScript(
            Map.of("log.retention.check.interval.ms", "3600000", "log.flush.offset.checkpoint.interval.ms", "1000"),
            BROKER,
            1);

    @Test
    void aLookupByTimeLeavesNoFilesOpen() {
        script.kill(BROKER);
        script.host(BROKER).setIdleSettings(new IdleSettings(0, 500_000_000));
        script.start(BROKER);
        ScriptedPartition events = script.createTopic(
                        "events", List.of(List.of(BROKER)), Map.of("remote.storage.enable", "false"))
                .getFirst();
        events.fill(3);
        script.await("the replica is idle", () -> openFiles().isEmpty());
        script.run(3_000);

        assertEquals(0, events.offset(0));
        assertFalse(openFiles().isEmpty());
        script.run(2_000);
        assertEquals(List.of(), openFiles());
    }

    private List<String> openFiles() {
        return script.host(BROKER).disk().openFilesByName().keySet().stream()
                .map(String::valueOf)
                .filter(file -> file.contains("events-"))
                .toList();
    }
}
