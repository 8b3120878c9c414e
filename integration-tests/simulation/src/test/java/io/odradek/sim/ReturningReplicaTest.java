package io.odradek.sim;

import static io.odradek.sim.ScriptedPartition.valuesAt;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.image.PartitionImage;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WholeFile;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.sim.ScriptedCluster.Shutdown;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replicas that return with files that are missing or damaged in ways that their records do not show. */
@VirtualTime
final class ReturningReplicaTest {
    private static final int JOURNAL_MAGIC = 0x4f444a01;
    private static final int JOURNAL_POSITION = 20;
    private static final int JOURNAL_PAYLOAD = 36;

    private final TieredScript script =
            new TieredScript(Map.of("log.roll.ms", "3600000", "auto.leader.rebalance.enable", "false"), 5, 1);

    private ScriptedPartition onBrokers4And5(Map<String, String> configs) {
        var all = new HashMap<>(configs);
        all.put("remote.storage.enable", "false");
        return script.createTopic("t", List.of(List.of(4, 5)), all).getFirst();
    }

    /** Both lose power. Broker 4 returns with offsets 10 to 14 only in journal entries that have a flipped bit. */
    private ScriptedPartition afterAFlipInTheJournal(int byteOfEntry) throws IOException {
        ScriptedPartition events = onBrokers4And5(Map.of());
        events.fill(10);
        script.run(6_000);
        SimDisk disk = script.host(4).disk();
        Path segment = SegmentFiles.of(events.replica(4).log().directory(), 0, SegmentFiles.LOG);
        long size = events.replica(4).log().sizeInBytes();
        events.fill(5);
        script.host(4).cutPower();
        script.host(5).cutPower();
        try (DiskFile file = disk.open(segment, Disk.Mode.READ_WRITE)) {
            file.truncate(size);
        }
        Path journal = DamageCase.LOG_DIR.resolve("journal");
        ByteBuffer entries = WholeFile.read(disk, journal, 1 << 20).orElseThrow();
        for (int at = 0; at < entries.limit() - JOURNAL_PAYLOAD; at++) {
            if (entries.getInt(at) == JOURNAL_MAGIC && entries.getInt(at + JOURNAL_POSITION) > size - 4) {
                disk.flipBit(journal, (long) (at + byteOfEntry) * Byte.SIZE);
            }
        }
        script.run(5_000);
        script.start(4);
        script.run(20_000);
        return events;
    }

    @Test
    void aReplicaWithACorruptJournalEntryWaitsForTheOther() throws IOException {
        ScriptedPartition events = afterAFlipInTheJournal(JOURNAL_PAYLOAD + 10);
        assertEquals(PartitionImage.NO_LEADER, events.state().leader());
        script.start(5);
        script.cluster.awaitInSync();
        assertEquals(valuesAt(0, 15), events.values(false));
    }

    @Test
    void whatALeaderThatWasElectedAloneLacksIsQuarantinedAndReported() throws IOException {
        ScriptedPartition events = afterAFlipInTheJournal(0);
        assertEquals(4, events.state().leader());
        script.start(5);
        script.cluster.awaitInSync();
        assertEquals("[POSSIBLY_LOST]", TieredRestartTest.incidents(script, 5).toString());
        assertEquals(
                5,
                script.broker(5)
                        .replicas()
                        .integrityStats()
                        .quarantinedOffsets()
                        .sum());
    }

    @ParameterizedTest
    @EnumSource(names = {"CLEAN_STOP", "KILL"})
    void logDirectoriesThatWereMovedWithoutTheirHiddenFilesAreServed(Shutdown shutdown) throws IOException {
        ScriptedPartition events = onBrokers4And5(Map.of());
        events.fill(10);
        script.run(200); // Until then only the journals have them.
        script.cluster.shutDown(shutdown);
        for (SimHost host : script.cluster.hosts) {
            for (Path file : host.disk().list(DamageCase.LOG_DIR)) {
                if (String.valueOf(file.getFileName()).startsWith(".")
                        && !host.disk().isDirectory(file)) {
                    host.disk().delete(file);
                }
            }
            host.start();
        }
        script.cluster.awaitInSync();
        assertEquals(valuesAt(0, 10), events.values(false));
        assertEquals(0, events.state().uncleanLeaderEpoch());
    }

    @Test
    void replicasWithTheSameLogAreInSyncFromTheElectionOn() {
        ScriptedPartition events = onBrokers4And5(Map.of());
        events.fill(10);
        script.kill(4);
        script.kill(5);
        script.host(4).start();
        script.host(5).start();
        script.await("it has a leader", () -> events.state().leader() != PartitionImage.NO_LEADER);
        assertEquals(Set.of(4, 5), Set.copyOf(events.state().isr()));
    }

    @Test
    void anOldCopyKeepsNoDeletedKeyAlthoughTheLeaderHasLostItsState() throws IOException {
        ScriptedPartition events = onBrokers4And5(Map.of(
                "cleanup.policy", "compact",
                "segment.ms", "100",
                "delete.retention.ms", "100",
                "min.cleanable.dirty.ratio", "0"));
        events.produce("deleted", "old");
        Drives old = script.host(5).drives().copy(script.cluster.random.split(), false);
        events.produce("deleted", (String) null);
        for (int i = 0; i < 20; i++) {
            script.run(500);
            events.produce("kept", "new");
        }
        assertEquals(Set.of("new"), Set.copyOf(events.values(false)));
        Path state = events.replica(4).log().directory().resolve("replica.state");
        script.kill(5);
        script.kill(4);
        script.host(4).disk().delete(state);
        script.host(5).drives().takeOut(old.logDirs());
        script.host(5).drives().putBack(old.takeOut(old.logDirs()));
        script.start(4);
        script.start(5);
        script.cluster.awaitInSync();
        events.moveLeaderTo(5);
        assertEquals(Set.of("new"), Set.copyOf(events.values(false)));
    }
}
