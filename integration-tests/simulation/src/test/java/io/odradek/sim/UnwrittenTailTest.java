package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.log.io.FlakyDisk.Errno;
import io.odradek.log.io.SpaceReserve;
import io.odradek.log.io.WholeFile;
import io.odradek.log.partition.JournalTicket;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to the only replica's acknowledged records while its segment does not have them yet. */
@VirtualTime
final class UnwrittenTailTest {
    private static final int BROKER = 4;

    private final TieredScript script = new TieredScript(Map.of("log.roll.ms", "3600000"), BROKER, 2);
    private final SimHost host = script.host(BROKER);
    private final ScriptedPartition events = script.createTopic(
                    "events",
                    List.of(List.of(BROKER)),
                    Map.of("remote.storage.enable", "false", "min.insync.replicas", "1", "segment.bytes", "1048576"))
            .getFirst();
    private final List<String> acknowledged = new ArrayList<>();

    /** Returns the partition's directory. */
    private Path produceIntoTheTail() {
        PartitionLog log = events.replica(events.leader()).log();
        while (log.writtenOffset() + 2 > log.logEndOffset()) {
            assertTrue(acknowledged.size() < 100, "the journal is not used");
            acknowledged.add(acknowledged.size() + "x".repeat(3_000));
            events.produce(null, acknowledged.getLast());
        }
        return log.directory();
    }

    private void fillTheDisk() {
        host.disk().capacity(host.disk().usedBytes());
    }

    private void stop() {
        host.stop();
        script.await("the broker has stopped", () -> !host.isUp());
    }

    private void startAndVerify() {
        script.start(BROKER);
        assertEquals(acknowledged, events.values(false));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onADiskThatAnotherProgramHasFilledTheBrokerRestartsReadsAndDeletes(boolean hasReserve) throws IOException {
        Path log = produceIntoTheTail();
        if (!hasReserve) {
            for (Path directory : host.drives().logDirs()) {
                host.disk().delete(directory.resolve(SpaceReserve.FILE));
            }
        }
        fillTheDisk();
        stop();
        assertEquals(!hasReserve, JournalTicket.isIn(host.disk(), log));
        fillTheDisk();
        startAndVerify();
        assertEquals(0, events.deleteRecords(acknowledged.size()).errorCode());
        assertFalse(host.disk().exists(SegmentFiles.of(log, 0, SegmentFiles.LOG)));

        host.disk().capacity(Long.MAX_VALUE);
        script.run(11_000);
        acknowledged.clear();
        var _ = produceIntoTheTail();
        host.cutPower();
        startAndVerify();
    }

    @Test
    void afterAShutdownOnAFullDiskThePartitionCanBeMoved() throws IOException {
        Path log = produceIntoTheTail();
        fillTheDisk();
        stop();
        host.disk().capacity(Long.MAX_VALUE);
        Path other = host.drives().logDirs().stream()
                .filter(directory -> !log.startsWith(directory))
                .findAny()
                .orElseThrow();
        host.disk().rename(log, other.resolve("events-0"));
        startAndVerify();
    }

    @Test
    void aTopicThatIsDeletedOnAFullDiskIsRestoredWhole() {
        script.configureBrokers(Map.of("deleted.topic.retention.ms", "600000"));
        var _ = produceIntoTheTail();
        PartitionLog log = events.replica(BROKER).log();
        var address = new DeletedTopicAddress("events", events.topicId());
        // Like a quota, this does not show in the free space, whose lack would have the topic purged.
        host.brokerDisk().fail(Errno.ENOSPC, 0, Long.MAX_VALUE);
        host.delayIo(200_000_000);

        script.deleteTopic("events");
        script.await("the log is closed", log.writes()::isEmpty);
        host.brokerDisk().heal();
        host.delayIo(0);
        script.run(2_000);

        assertEquals(acknowledged, script.undelete(address, "restored").values(false));
    }

    @Test
    void afterAKillACopyWithoutHiddenFilesHasEveryRecord() throws IOException {
        Path log = produceIntoTheTail();
        script.kill(BROKER);
        for (Path file : host.disk().list(Objects.requireNonNull(log.getParent()))) {
            if (String.valueOf(file.getFileName()).startsWith(".")) {
                host.disk().delete(file);
            }
        }
        startAndVerify();
    }

    @Test
    void theNextStartQuarantinesTheEntriesOfAPartitionThatWasMovedTooEarly() throws IOException {
        Path log = produceIntoTheTail();
        script.kill(BROKER);
        host.disk().rename(log, Path.of("/moved"));
        script.start(BROKER);
        Path copy = host.disk().files().stream()
                .filter(file -> file.toString().matches(".*/\\.quarantine/\\d+/journal/.*"))
                .findAny()
                .orElseThrow();
        assertTrue(ScriptedPartition.text(
                        WholeFile.read(host.disk(), copy, 1 << 20).orElseThrow())
                .contains(acknowledged.getLast()));
    }
}
