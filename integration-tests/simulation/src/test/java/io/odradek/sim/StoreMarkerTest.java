package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.controller.image.BucketLayout;
import io.odradek.log.io.ObjectState;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.backup.BackupFormat;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupIndex;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When brokers write {@code cluster.json} again, and when its absence must keep them out of the bucket. */
@VirtualTime
final class StoreMarkerTest {
    private static final BucketLayout OTHER = BucketLayout.of("other", "0123");

    private final TieredScript script = new TieredScript(Map.of("remote.log.backup.interval.ms", "1000"));
    private final ScriptedPartition topic = script.createTopic("t", Map.of());
    private final BucketLayout layout;

    StoreMarkerTest() {
        topic.fill(5);
        topic.awaitOffloaded();
        script.await("there is a backup", () -> script.image().tiering().backup() != null);
        layout = BucketLayout.of(script.image());
    }

    private void whileStopped(Runnable change) {
        script.cluster.hosts.forEach(SimHost::kill);
        script.run(3_000);
        change.run();
        script.cluster.hosts.forEach(SimHost::start);
        topic.leader();
    }

    private void addOtherCluster(List<List<String>> adoptedByBackup) {
        script.bucket.write(OTHER.marker(), ByteBuffer.allocate(1));
        for (int id = 0; id < adoptedByBackup.size(); id++) {
            script.bucket.write(
                    new BackupKey(OTHER.backups(), id, BackupKey.COMPLETE).toString(),
                    BackupFormat.encode(BackupIndex.newBuilder()
                            .addAllAdoptedDirectories(adoptedByBackup.get(id))
                            .build()));
        }
    }

    private void assertStaysOut() {
        List<String> keys = script.bucket.keys("");
        topic.fill(5);
        script.run(40_000);
        assertFalse(script.bucket.contains(layout.marker()));
        assertEquals(keys, script.bucket.keys(""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXPIRED", "EMPTIED", "ARCHIVED", "ROTTEN"})
    void aMarkerThatTheStoreHasLostIsWrittenAgain(String damage) {
        Optional<ByteBuffer> original = script.bucket.read(layout.marker());
        whileStopped(() -> {
            addOtherCluster(List.of(List.of("third-1/backups/")));
            switch (damage) {
                case "EXPIRED" -> script.bucket.remove(layout.marker());
                case "EMPTIED" -> script.bucket.truncate(layout.marker(), 0);
                default -> script.bucket.setState(layout.marker(), ObjectState.valueOf(damage));
            }
        });

        topic.fill(5);
        topic.awaitOffloaded();
        assertEquals(original, script.bucket.read(layout.marker()));
    }

    @Test
    void notAfterATakeOverByAClusterThatHasNoBackupYet() {
        whileStopped(() -> {
            addOtherCluster(List.of());
            script.bucket.remove(layout.marker());
        });
        assertStaysOut();
    }

    @Test
    void notAfterATakeOverByAClusterThatHasNotDeletedTheOldBackupsYet() {
        whileStopped(() -> {
            addOtherCluster(List.of(List.of(layout.backups())));
            script.bucket.remove(layout.marker());
        });
        assertStaysOut();
    }

    @Test
    void notAfterACompletedTakeOver() {
        whileStopped(() -> {
            addOtherCluster(List.of(List.of(layout.backups()), List.of()));
            script.bucket.remove(layout.marker());
            script.bucket.keys(layout.backups()).forEach(script.bucket::remove);
        });
        assertStaysOut();
    }

    @Test
    void notInAReadOnlyCluster() {
        script.configureBrokers(Map.of("remote.log.read.only", "true"));
        whileStopped(() -> script.bucket.remove(layout.marker()));
        assertStaysOut();
    }
}
