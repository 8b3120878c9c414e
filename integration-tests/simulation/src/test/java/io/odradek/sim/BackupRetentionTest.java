package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.controller.image.BucketLayout;
import io.odradek.log.io.ObjectState;
import io.odradek.log.remote.RemoteKey;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.tier.RestoredBackup;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.backup.BackupKey;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which backups a cluster keeps, and that it keeps their objects. */
@VirtualTime
final class BackupRetentionTest {
    private final TieredScript script =
            new TieredScript(Map.of("remote.log.backup.interval.ms", "1000", "remote.log.delete.grace.ms", "0"), 4, 1);

    private List<BackupKey> listed() {
        return script.bucket.keys(BucketLayout.of(script.image()).backups()).stream()
                .flatMap(key -> BackupKey.parse(key).stream())
                .filter(BackupKey::isComplete)
                .toList();
    }

    private List<Long> held() {
        return Objects.requireNonNull(script.image().tiering().backup()).held();
    }

    /** Keeps only the last five records, and checks at every step that each listed backup has all its objects. */
    private void churn(ScriptedPartition topic, int steps) {
        for (int i = 0; i < steps; i++) {
            topic.fill(5);
            topic.deleteRecords(topic.offset(-1) - 5);
            script.run(150);
            listed().forEach(key -> new RestoredBackup(script.bucket, key.toString()).keys());
        }
    }

    @Test
    void everyListedBackupIsRestorableAndTheyExpireByCountAndAge() {
        ScriptedPartition topic = script.createTopic("t", Map.of());
        churn(topic, 40);
        script.await("two are listed", () -> listed().size() == 2);

        script.configureBrokers(Map.of("remote.log.backup.retention.count", "4"));
        churn(topic, 40);
        assertEquals(4.5, listed().size(), 0.5);

        script.configureBrokers(Map.of("remote.log.backup.retention.ms", "10000"));
        churn(topic, 80);
        long oldestMs = new RestoredBackup(script.bucket, listed().getFirst().toString())
                .index()
                .getTimeMs();
        assertEquals(10_000, (double) (script.nowMs() - oldestMs), 1_500);
    }

    @Test
    void theLastBackupBeforeAnUncleanElectionIsHeldUntilItIsDropped() {
        ScriptedPartition topic = script.createTopic("t", Map.of());
        ScriptedPartition lost = script.createTopic(
                        "lost", List.of(List.of(4)), Map.of("remote.storage.enable", "false"))
                .getFirst();
        ScriptedPartition deleted = script.createTopic("deleted", Map.of());
        deleted.fill(5);
        lost.fill(5);
        churn(topic, 10);
        script.wipe(4);
        script.start(4);
        assertEquals(List.of(), held());
        lost.elect(true);
        script.await("a backup is held", () -> !held().isEmpty());
        BackupKey key = listed().stream()
                .filter(one -> held().contains(one.id()))
                .findFirst()
                .orElseThrow();

        script.configureBrokers(Map.of("deleted.topic.retention.ms", "0"));
        script.deleteTopic("deleted");
        churn(topic, 60);
        script.run(10_000);
        assertEquals(List.of(key.id()), held());
        assertEquals(key, listed().getFirst());
        // It holds up no other deletion.
        assertEquals(
                50,
                script.orphans().stream()
                        .mapToLong(one -> RemoteKey.parse(one).orElseThrow().offset())
                        .max()
                        .orElseThrow());

        script.bucket.remove(key.toString());
        script.awaitNoOrphans();
        assertEquals(List.of(), held());
        assertEquals(List.of(), script.bucket.keys(RemoteKey.directoryOf(key.toString())));
    }

    @Test
    void aPurgeTakesItsTopicOutOfAHeldBackupAndLeavesTheOthers() {
        script.configureBrokers(Map.of("deleted.topic.retention.ms", "3600000"));
        ScriptedPartition topic = script.createTopic("t", Map.of());
        ScriptedPartition lost = script.createTopic(
                        "lost", List.of(List.of(4)), Map.of("remote.storage.enable", "false"))
                .getFirst();
        ScriptedPartition purged = script.createTopic("purged", Map.of());
        purged.fill(5);
        lost.fill(5);
        churn(topic, 10);
        script.wipe(4);
        script.start(4);
        lost.elect(true);
        script.await("a backup is held", () -> !held().isEmpty());
        String directory = purged.head().directory();
        Set<String> needed = new RestoredBackup(
                        script.bucket,
                        listed().stream()
                                .filter(one -> held().contains(one.id()))
                                .findFirst()
                                .orElseThrow()
                                .toString())
                .keys();
        assertTrue(needed.stream().anyMatch(key -> key.startsWith(directory)));

        var address = new DeletedTopicAddress("purged", purged.topicId());
        script.deleteTopic("purged");
        script.deleteTopic(address.toString());
        script.await("its objects are gone", () -> script.bucket.keys(directory).isEmpty());
        assertEquals(1, held().size());
        assertTrue(needed.stream().filter(key -> !key.startsWith(directory)).allMatch(script.bucket::contains));
    }

    @Test
    void deletedRecordsLeaveTheBucketAlthoughNoLeaderOutlastsTheBackups() {
        script.configureBrokers(Map.of("remote.log.backup.retention.count", "10"));
        ScriptedPartition topic = script.createTopic("t", Map.of());
        for (int term = 1; term <= 12; term++) {
            churn(topic, 12);
            topic.moveLeaderTo(1 + term % 3);
        }

        long needed = startInOldestBackup();
        assertTrue(needed > 300, "only " + needed + " records have expired");
        long stored = script.orphans().stream()
                .mapToLong(key -> RemoteKey.parse(key).orElseThrow().offset())
                .min()
                .orElseThrow();
        assertTrue(stored > needed - 200, "the bucket starts at %d, and the backups at %d".formatted(stored, needed));
    }

    private long startInOldestBackup() {
        return new RestoredBackup(script.bucket, listed().getFirst().toString())
                .partition(new SimPartition("t", 0))
                .orElseThrow()
                .getHead()
                .getStartOffset();
    }

    @Test
    void anObjectThatARepairHasPutBackStaysForTheLaterBackups() {
        script.configureBrokers(Map.of("remote.log.backup.retention.count", "20"));
        ScriptedPartition topic = script.createTopic("t", Map.of("local.retention.ms", "-2"));
        topic.fill(5);
        topic.awaitUploaded();
        String original = topic.objects().getFirst().key();
        ByteBuffer content = script.bucket.read(original).orElseThrow();
        script.bucket.remove(original);
        topic.configure(Map.of("local.retention.ms", "0"));
        topic.awaitOffloaded();
        script.run(25_000);

        // It is garbage in all backups so far.
        script.bucket.write(original, content);
        script.bucket.remove(topic.objects().getFirst().key());
        topic.fetch(0, false);
        script.await("it is put back", () -> topic.objects().getFirst().key().equals(original));
        script.run(3_000);
        topic.deleteRecords(5);
        script.await("the manifest is pruned", () -> topic.head().manifest().isEmpty());
        topic.moveLeaderTo(2);
        script.run(5_000);
        assertTrue(script.bucket.contains(original));
    }

    @ParameterizedTest
    @EnumSource(names = {"ARCHIVED", "ROTTEN"})
    void aBackupWhoseIndexCannotBeReadStaysForItsTime(ObjectState state) {
        script.configureBrokers(
                Map.of("remote.log.backup.retention.ms", "40000", "remote.log.backup.interval.ms", "5000"));
        ScriptedPartition topic = script.createTopic("t", Map.of());
        topic.fill(5);
        script.await("two are listed", () -> listed().size() == 2);
        BackupKey first = listed().getFirst();
        script.bucket.setState(first.toString(), state);

        script.run(25_000);
        assertEquals(first, listed().getFirst());
        assertTrue(listed().size() > 3, "backups go on");
        script.await("it has expired", () -> !listed().contains(first));
    }
}
