package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.schedule.IdleSettings;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.message.FetchResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Files that are opened without activating their replica are closed again. */
@VirtualTime
final class IdleReplicaFilesTest {
    private static final int BROKER = 4;

    private final TieredScript script = new TieredScript(
            Map.of("log.retention.check.interval.ms", "3600000", "log.flush.offset.checkpoint.interval.ms", "1000"),
            BROKER,
            1);

    @Test
    void aLookupByTimeLeavesNoFilesOpen() {
        ScriptedPartition events = idleTopic(script, 1).getFirst();
        assertEquals(0, events.offset(0));
        assertFalse(openFiles().isEmpty());
        script.run(2_000);
        assertEquals(List.of(), openFiles());
    }

    @Test
    void aFetchCompletesAlthoughTheDiskTakesLongerThanTheIdleTime() {
        ScriptedPartition events = idleTopic(script, 1).getFirst();
        script.host(BROKER).delayIo(1_200_000_000);

        var response = script.send(BROKER, events.fetchRequest(0, false, 1_000), 12, FetchResponse.class);
        script.run(8_000);

        assertTrue(response.isDone());
        assertEquals(
                0,
                response.join().responses().getFirst().partitions().getFirst().errorCode());
        script.host(BROKER).delayIo(0);
        script.run(3_000);
        assertEquals(List.of(), openFiles());
    }

    @Test
    void anyReadOfTheLogLeavesNoFilesOpen() {
        ScriptedPartition events = idleTopic(script, 1).getFirst();
        PartitionLog log = events.replica(BROKER).log();
        script.broker(BROKER).replicas().shards().shard(0).execute(() -> {
            try (var _ = (LogSlice) new NonBlockingReader().tryRead(() -> log.read(0, 1_000, 3, true))) {
                throw new AssertionError("the event loop has opened a file");
            } catch (PageCacheMissException miss) {
                script.broker(BROKER).replicas().replicas(0).prefetch(miss, () -> {});
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        script.await("the read opens a file", () -> !openFiles().isEmpty());
        script.run(2_000);
        assertEquals(List.of(), openFiles());
    }

    @Test
    void retentionEmptiesManyPartitionsWithFewOpenFiles() {
        var checking = new TieredScript(
                Map.of("log.retention.check.interval.ms", "1000", "log.flush.offset.checkpoint.interval.ms", "1000"),
                BROKER,
                1);
        List<ScriptedPartition> partitions = idleTopic(checking, 150);
        List<PartitionLog> logs =
                partitions.stream().map(each -> each.replica(BROKER).log()).toList();
        SimDisk disk = checking.host(BROKER).disk();
        int[] peak = {0};
        checking.host(BROKER).delayIo(20_000_000);
        partitions.getFirst().configure(Map.of("retention.ms", "1000"));
        checking.await("all records are deleted", () -> {
            peak[0] = Math.max(peak[0], disk.openFiles());
            return logs.stream().allMatch(log -> log.logStartOffset() == log.logEndOffset());
        });
        assertTrue(peak[0] < 150, () -> peak[0] + " open files");
    }

    private static List<ScriptedPartition> idleTopic(TieredScript script, int count) {
        script.kill(BROKER);
        script.host(BROKER).setIdleSettings(new IdleSettings(0, 500_000_000));
        script.start(BROKER);
        List<ScriptedPartition> partitions = script.createTopic(
                "events", Collections.nCopies(count, List.of(BROKER)), Map.of("remote.storage.enable", "false"));
        partitions.forEach(partition -> partition.fill(count == 1 ? 3 : 1));
        script.await("the replicas are idle", () -> openFiles(script).isEmpty());
        script.run(3_000);
        return partitions;
    }

    private List<String> openFiles() {
        return openFiles(script);
    }

    private static List<String> openFiles(TieredScript script) {
        return script.host(BROKER).disk().openFilesByName().keySet().stream()
                .map(String::valueOf)
                .filter(file -> file.contains("events-"))
                .toList();
    }
}
