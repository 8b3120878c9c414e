package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.log.io.SimDisk;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After a purge, a search of all disks and of the bucket finds none of the topic's records. */
@VirtualTime
final class PurgeTest {
    private static final String MARKER = "a record that must be erased";
    private static final String RETENTION = "deleted.topic.retention.ms";
    private static final Map<String, String> LOCAL = Map.of("remote.storage.enable", "false", "segment.ms", "3600000");

    /** How a topic becomes impossible to restore, and the retention for that. */
    enum Ending {
        PURGE(3_600_000),
        FINAL_DELETION(0),
        EXPIRY(5_000);

        final long retentionMs;

        Ending(long retentionMs) {
            this.retentionMs = retentionMs;
        }
    }

    private TieredScript script = new TieredScript(Map.of(RETENTION, "3600000"), 4, 2);

    private ScriptedPartition createWithMarkers(List<Integer> replicas, Map<String, String> configs) {
        ScriptedPartition secret =
                script.createTopic("secret", List.of(replicas), configs).getFirst();
        for (int i = 0; i < 10; i++) {
            secret.produce(null, MARKER);
            script.run(20);
        }
        return secret;
    }

    private void deleteAndPurge(ScriptedPartition secret) {
        var address = new DeletedTopicAddress("secret", secret.topicId());
        script.deleteTopic("secret");
        script.deleteTopic(address.toString());
    }

    private static boolean hasMarker(ByteBuffer bytes) {
        return StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString().contains(MARKER);
    }

    private List<String> copiesOn(int... brokers) {
        List<String> found = new ArrayList<>();
        for (int broker : brokers) {
            SimDisk disk = script.host(broker).disk();
            disk.files().stream()
                    .filter(file -> hasMarker(disk.peek(file)))
                    .forEach(file -> found.add(broker + ":" + file));
        }
        return found;
    }

    private List<String> copiesInBucket() {
        return script.bucket.keys("").stream()
                .filter(key -> hasMarker(script.bucket.read(key).orElseThrow()))
                .toList();
    }

    private void assertCopyIn(int broker, String part) {
        assertTrue(copiesOn(broker).stream().anyMatch(file -> file.contains(part)), copiesOn(broker)::toString);
    }

    /** The manual promises a minute. */
    private void assertErasedFrom(int... brokers) {
        for (int seconds = 0; seconds < 60 && !copiesOn(brokers).isEmpty(); seconds++) {
            script.run(1_000);
        }
        assertEquals(List.of(), copiesOn(brokers));
    }

    @ParameterizedTest
    @EnumSource
    void noCopyRemainsAlthoughABrokerWasDown(Ending ending) {
        script = new TieredScript(Map.of(RETENTION, Long.toString(ending.retentionMs)));
        ScriptedPartition other = script.createTopic("other", LOCAL);
        ScriptedPartition secret = createWithMarkers(List.of(1, 2, 3), LOCAL);
        other.fill(5);
        assertCopyIn(1, "journal");
        script.kill(3);

        var address = new DeletedTopicAddress("secret", secret.topicId());
        script.deleteTopic("secret");
        if (ending == Ending.PURGE) {
            script.deleteTopic(address.toString());
        }
        ScriptedPartition namesake =
                script.createTopic("secret", List.of(List.of(1, 2)), LOCAL).getFirst();
        namesake.fill(3);
        assertErasedFrom(1, 2);

        script.start(3);
        assertErasedFrom(1, 2, 3);

        script.cluster.shutDown(ScriptedCluster.Shutdown.POWER_CUT);
        assertEquals(List.of(), copiesOn(1, 2, 3));
        script.cluster.hosts.forEach(SimHost::start);
        script.cluster.awaitInSync();
        assertEquals(ScriptedPartition.valuesAt(0, 5), other.values(false));
        assertEquals(ScriptedPartition.valuesAt(0, 3), namesake.values(false));
    }

    @Test
    void theStrayOfAnEarlierReassignmentIsErased() {
        ScriptedPartition secret = createWithMarkers(List.of(1, 2, 4), LOCAL);
        script.kill(4);
        secret.reassign(List.of(1, 2, 3));
        script.await("the reassignment", () -> !secret.state().isReplica(4));
        script.start(4);
        script.run(2_000);
        assertCopyIn(4, "-stray");

        deleteAndPurge(secret);
        assertErasedFrom(1, 2, 3, 4);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1_000, 4_000, 10_000})
    void aCrashBetweenDeletionAndPurgeLeavesNoRecords(int crashAfterMs) {
        ScriptedPartition secret = createWithMarkers(List.of(1, 2, 4), LOCAL);
        var address = new DeletedTopicAddress("secret", secret.topicId());
        script.deleteTopic("secret");
        script.run(crashAfterMs);
        script.kill(4);
        script.start(4);
        script.run(2_000);
        assertCopyIn(4, ".deleted");

        script.deleteTopic(address.toString());
        assertErasedFrom(1, 2, 3, 4);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1_000, 4_000})
    void aCrashRightAfterThePurgeLeavesNoRecords(int crashAfterMs) {
        ScriptedPartition secret = createWithMarkers(List.of(1, 2, 4), LOCAL);
        script.kill(4);
        script.start(4);
        script.cluster.awaitInSync();
        for (int i = 0; i < 10; i++) {
            secret.produce(null, MARKER);
            script.run(20);
        }
        assertCopyIn(4, "journal");
        deleteAndPurge(secret);
        script.run(crashAfterMs);
        script.kill(4);
        script.start(4);
        assertErasedFrom(1, 2, 3, 4);
    }

    @Test
    void aLogDirectoryThatReturnsIsErased() {
        ScriptedPartition secret = createWithMarkers(List.of(1, 2, 4), LOCAL);
        List<Path> holding = script.host(4).drives().logDirs().stream()
                .filter(directory -> copiesOn(4).stream().anyMatch(file -> file.contains(directory + "/")))
                .toList();
        script.kill(4);
        Drives.RemovedDrives removed = script.host(4).drives().takeOut(holding);
        script.start(4);

        deleteAndPurge(secret);
        assertErasedFrom(1, 2, 3, 4);

        script.kill(4);
        script.host(4).drives().putBack(removed);
        assertCopyIn(4, "secret-0");
        script.start(4);
        assertErasedFrom(4);
    }

    @Test
    void theBucketIsErasedOnceItsBackupsHaveBeenReplaced() {
        script = new TieredScript(Map.of(RETENTION, "3600000", "remote.log.backup.interval.ms", "5000"));
        ScriptedPartition secret = createWithMarkers(List.of(1, 2, 3), Map.of());
        secret.awaitUploaded();
        script.run(12_000);
        assertNotEquals(List.of(), copiesInBucket());

        deleteAndPurge(secret);
        script.run(60_000);
        assertEquals(List.of(), copiesInBucket());
        assertEquals(List.of(), copiesOn(1, 2, 3));
    }
}
