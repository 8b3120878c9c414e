package io.odradek.sim;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.PartitionImage;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.FlakyDisk.Errno;
import io.odradek.sim.DamageCase.Target;
import io.odradek.sim.ScriptedCluster.Shutdown;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.FileFault;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.control.MetadataUpdate;
import io.odradek.wire.control.ReplicaReport;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One bad replica costs neither data nor availability. Tests each case of docs/reference/guarantees.md. */
@VirtualTime
final class BadReplicaTest {
    private static final SimPartition AT = new SimPartition("t", 0);

    /** A planted bug: every replica reports itself as complete. */
    private static final BugHooks CLAIMS_TO_BE_COMPLETE = changingReports(report -> report.setCondition(0));

    @ParameterizedTest
    @CsvSource({
        "PARTITION_DIRECTORY, DELETED, CLEAN_STOP",
        "PARTITION_DIRECTORY, DELETED, KILL",
        "ACTIVE_SEGMENT, ZEROED_BLOCK, KILL",
        "ACTIVE_SEGMENT, FLIPPED_BIT, KILL",
        "JOURNAL, DELETED, POWER_CUT",
        "REPLICA_STATE, DELETED, POWER_CUT",
        "OLDEST_SEGMENT, DELETED, CLEAN_STOP",
        "MIDDLE_SEGMENT, DELETED, CLEAN_STOP",
        "OLDEST_TRANSACTION_INDEX, DELETED, CLEAN_STOP"
    })
    void aDamagedLeaderLosesNothing(Target target, FileFault harm, Shutdown shutdown) {
        new DamageCase(target, harm, shutdown, true, 1).run(1, BugHooks.NONE);
        new DamageCase(target, harm, shutdown, true, 2).run(1, BugHooks.NONE);
    }

    @Test
    void aReplicaThatFalselyClaimsToBeCompleteIsDetected() {
        var damage = new DamageCase(Target.MIDDLE_SEGMENT, FileFault.DELETED, Shutdown.KILL, true, 2);
        assertThrows(ClusterChecker.Violation.class, () -> damage.run(1, CLAIMS_TO_BE_COMPLETE));
    }

    @ParameterizedTest
    @EnumSource(names = {"OLDEST_SEGMENT", "MIDDLE_SEGMENT"})
    void aBrokerThatLostASegmentCopiesItBeforeItLeadsAgain(Target target) {
        var cluster = filled(3, Map.of(), BugHooks.NONE);
        SimHost leader = cluster.replicas(AT).getFirst();
        leader.stop();
        cluster.await("it has stopped", 30_000, () -> !leader.isUp());
        delete(cluster, leader, target);
        leader.start();
        cluster.await("it leads again", 30_000, () -> cluster.partition(AT).leader() == leader.id());
        cluster.verify(AT);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void twoNodesServeAfterAPowerCutThatTheThirdDoesNotSurvive(int dead) {
        var cluster = filled(3, Map.of("min.insync.replicas", "1"), BugHooks.NONE);
        cluster.shutDown(Shutdown.POWER_CUT);
        cluster.hosts.stream().filter(host -> host != cluster.hosts.get(dead)).forEach(SimHost::start);
        cluster.produce(AT, 0);
        cluster.verify(AT);
    }

    @Test
    void theIntactFollowerLeadsAfterTheLeaderReturnedWithAnOlderDisk() {
        var cluster = filled(2, Map.of("min.insync.replicas", "1"), BugHooks.NONE);
        SimHost leader = cluster.replicas(AT).getFirst();
        SimHost follower = cluster.replicas(AT).getLast();
        Drives older = leader.drives().copy(cluster.random.split(), false);
        leader.kill();
        leader.start();
        cluster.run(10_000);
        assertEquals(leader.id(), cluster.partition(AT).leader());
        cluster.produce(AT, 500);

        cluster.shutDown(Shutdown.KILL);
        leader.drives().takeOut(older.logDirs());
        leader.drives().putBack(older.takeOut(older.logDirs()));
        cluster.hosts.stream().filter(host -> host != follower).forEach(SimHost::start);
        cluster.run(20_000);
        assertEquals(PartitionImage.NO_LEADER, cluster.partition(AT).leader());
        follower.start();
        cluster.awaitInSync();
        cluster.verify(AT);
    }

    @Test
    void twoDamagedReplicasWaitForTheIntactOneHoweverLongItTakes() {
        var cluster = filled(3, Map.of(), BugHooks.NONE);
        cluster.shutDown(Shutdown.POWER_CUT);
        delete(cluster, cluster.hosts.get(0), Target.JOURNAL);
        delete(cluster, cluster.hosts.get(1), Target.PARTITION_DIRECTORY);
        // The second start no longer finds the evidence in the files.
        for (int starts = 0; starts < 2; starts++) {
            cluster.shutDown(Shutdown.CLEAN_STOP);
            cluster.hosts.subList(0, 2).forEach(SimHost::start);
            cluster.run(30_000);
            assertEquals(PartitionImage.NO_LEADER, cluster.partition(AT).leader());
        }
        cluster.hosts.get(2).start();
        cluster.awaitInSync();
        cluster.verify(AT);
    }

    @Test
    void emptiedCheckpointsAreNotMistakenForADowngrade() {
        var cluster = filled(3, Map.of(), BugHooks.NONE);
        SimHost leader = cluster.replicas(AT).getFirst();
        cluster.shutDown(Shutdown.CLEAN_STOP);
        for (Target target : List.of(Target.WATERMARKS, Target.RECOVERY_POINTS)) {
            FileFault.EMPTIED.apply(
                    leader, target.find(leader.disk(), AT).orElseThrow(), leader.disk(), cluster.random);
        }
        delete(cluster, leader, Target.OLDEST_SEGMENT);
        cluster.hosts.forEach(SimHost::start);
        cluster.awaitInSync();
        assertEquals(
                1,
                requireNonNull(leader.broker())
                        .replicas()
                        .integrityStats()
                        .detected()
                        .sum());
        cluster.verify(AT);
    }

    @Test
    void aFollowerTakesOverFromALeaderThatLacksCommittedRecords() {
        electAnEmptyLeader(CLAIMS_TO_BE_COMPLETE);
    }

    @Test
    void aFollowerThatDoesNotReportMissingRecordsIsDetected() {
        var silent = changingReports(report -> report.setCondition(0).setLeaderLacksCommitted(false));
        var failure = assertThrows(IllegalStateException.class, () -> electAnEmptyLeader(silent));
        assertTrue(String.valueOf(failure.getMessage()).contains("every replica is in sync"), failure::toString);
    }

    @Test
    void aFollowerThatTreatsEveryElectionAsUncleanIsDetected() {
        var truncatesAnything = new BugHooks() {
            @Override
            public Object onMessageToController(int host, Object message) {
                return CLAIMS_TO_BE_COMPLETE.onMessageToController(host, message);
            }

            @Override
            public Object onMessageFromController(int host, Object message) {
                if (!(message instanceof MetadataUpdate update) || !update.hasSnapshot()) {
                    return message;
                }
                MetadataUpdate.Builder changed = update.toBuilder();
                changed.getSnapshotBuilder().getRecordsBuilderList().stream()
                        .filter(MetadataRecord.Builder::hasPartition)
                        .forEach(record -> record.getPartitionBuilder().setUncleanLeaderEpoch(Integer.MAX_VALUE));
                return changed.build();
            }
        };
        var found = assertThrows(ClusterChecker.Violation.class, () -> electAnEmptyLeader(truncatesAnything));
        assertEquals("AcknowledgedIsKept", found.property());
    }

    private static void electAnEmptyLeader(BugHooks bugs) {
        var cluster = filled(2, Map.of(), bugs);
        cluster.run(6_000);
        SimHost empty = cluster.replicas(AT).getFirst();
        SimHost intact = cluster.replicas(AT).getLast();
        cluster.shutDown(Shutdown.KILL);
        delete(cluster, empty, Target.PARTITION_DIRECTORY);
        cluster.hosts.stream().filter(host -> host != intact).forEach(SimHost::start);
        cluster.run(10_000);
        assertEquals(empty.id(), cluster.partition(AT).leader());
        intact.start();
        cluster.awaitInSync();
        cluster.verify(AT);
    }

    @ParameterizedTest
    @CsvSource({
        "partition.metadata, CLEAN_STOP",
        "partition.metadata, POWER_CUT",
        "replica.state, KILL",
        ".log, CLEAN_STOP",
        ".log, KILL",
        ".timeindex, POWER_CUT"
    })
    void aLogThatLacksAPermissionIsNotGivenUpForOneThatIsBehind(String file, Shutdown shutdown) {
        var cluster = filled(2, Map.of("min.insync.replicas", "1"), BugHooks.NONE);
        SimHost ahead = denyTheOnlyCompleteLog(cluster, file, shutdown);
        assertEquals(PartitionImage.NO_LEADER, cluster.partition(AT).leader());

        ahead.kill();
        ahead.brokerDisk().heal();
        ahead.start();
        cluster.awaitInSync();
        cluster.verify(AT);
    }

    @Test
    void anUncleanElectionPassesOverALogThatLacksAPermission() {
        var cluster =
                filled(2, Map.of("min.insync.replicas", "1", "unclean.leader.election.enable", "true"), BugHooks.NONE);
        var _ = denyTheOnlyCompleteLog(cluster, "partition.metadata", Shutdown.KILL);
        assertEquals(
                List.of(cluster.replicas(AT).getLast().id()),
                cluster.partition(AT).isr());
    }

    /** Restarts the cluster while one replica is behind. Returns the other one, whose broker may not open {@code file}. */
    private static SimHost denyTheOnlyCompleteLog(ScriptedCluster cluster, String file, Shutdown shutdown) {
        SimHost ahead = cluster.replicas(AT).getFirst();
        SimHost behind = cluster.replicas(AT).getLast();
        // No checkpoint shows that the last records are committed.
        cluster.run(6_000);
        behind.kill();
        cluster.produce(AT, 200);
        cluster.shutDown(shutdown);
        ahead.brokerDisk()
                .fail(
                        Errno.EACCES,
                        0,
                        Long.MAX_VALUE,
                        path -> path.startsWith(DamageCase.LOG_DIR.resolve("t-0"))
                                && path.toString().endsWith(file));
        cluster.hosts.stream().filter(host -> host != behind).forEach(SimHost::start);
        cluster.run(3_000);
        behind.start();
        cluster.run(20_000);
        return ahead;
    }

    @Test
    void anUncleanElectionQuarantinesWhatItTruncatesForABoundedTime() throws IOException {
        var cluster = filled(
                2,
                Map.of(
                        "min.insync.replicas",
                        "1",
                        "unclean.leader.election.enable",
                        "true",
                        "log.quarantine.retention.ms",
                        "60000"),
                BugHooks.NONE);
        SimHost ahead = cluster.replicas(AT).getFirst();
        SimHost behind = cluster.replicas(AT).getLast();
        cluster.run(1_000); // The segments are measured without their journals.
        behind.kill();
        cluster.produce(AT, 2_000);
        cluster.run(1_000);
        Path partition = DamageCase.LOG_DIR.resolve("t-0");
        long lostBytes = logBytes(ahead, partition) - logBytes(behind, partition);
        assertTrue(lostBytes > 0);
        ahead.kill();
        behind.start();
        cluster.run(10_000);
        assertEquals(behind.id(), cluster.partition(AT).leader());

        ahead.start();
        cluster.awaitInSync();
        Path quarantine = DamageCase.LOG_DIR.resolve(".quarantine");
        cluster.run(45_000);
        assertEquals(lostBytes, logBytes(ahead, quarantine));
        cluster.run(60_000);
        assertEquals(0, logBytes(ahead, quarantine));
    }

    @ParameterizedTest
    @CsvSource({
        "MIDDLE_SEGMENT, DELETED",
        "MIDDLE_SEGMENT, TRUNCATED",
        "MIDDLE_SEGMENT, EMPTIED",
        "OLDEST_SEGMENT, DELETED",
        "ACTIVE_SEGMENT, TRUNCATED"
    })
    void theOnlyReplicaServesWhatIsLeft(Target target, FileFault harm) {
        var cluster = filled(1, Map.of(), BugHooks.NONE);
        SimHost only = cluster.replicas(AT).getFirst();
        cluster.shutDown(Shutdown.CLEAN_STOP);
        harm.apply(only, target.find(only.disk(), AT).orElseThrow(), only.disk(), cluster.random);
        cluster.hosts.forEach(SimHost::start);
        cluster.produce(AT, 100);
        assertEquals(
                1,
                requireNonNull(only.broker())
                        .replicas()
                        .integrityStats()
                        .detected()
                        .sum());
        assertTrue(cluster.partition(AT).uncleanLeaderEpoch() > 0, "the loss counts as an unclean election");
    }

    @Test
    void aCoordinatorRecoversFromAFlippedBitInACompactedSegment() throws IOException {
        var cluster = filled(3, Map.of("log.cleaner.backoff.ms", "1000", "log.scrub.interval.ms", "0"), BugHooks.NONE);
        cluster.createTopic(TransactionWorkload.TOPIC, TransactionWorkload.PARTITIONS, 3, Map.of());
        var transactions = new TransactionWorkload(3, cluster.history, cluster::client);
        transactions.begin();
        cluster.run(10_000);
        transactions.settle();
        cluster.await(
                "every transaction is decided",
                60_000,
                () -> transactions.describePending().isEmpty());
        var offsets = new SimPartition("__consumer_offsets", 0);
        SimHost preferred = cluster.replicas(offsets).getFirst();
        assertTrue(
                requireNonNull(preferred.broker()).replicas().replicas(0).all().stream()
                        .anyMatch(replica -> replica.topic().equals(offsets.topic())
                                && replica.log().cleanedTo() > 0),
                "it was compacted");

        preferred.stop();
        cluster.await("it has stopped", 30_000, () -> !preferred.isUp());
        preferred
                .disk()
                .flipBit(Target.OLDEST_SEGMENT.find(preferred.disk(), offsets).orElseThrow(), 30 * Byte.SIZE);
        preferred.start();
        cluster.run(30_000);
        assertEquals(preferred.id(), cluster.partition(offsets).leader());
        transactions.auditGroups();
        cluster.run(3_000);
        transactions.check();
    }

    @Test
    void oneScrubRepairsEverySegmentOfAPartition() throws IOException {
        var cluster = filled(3, Map.of("log.scrub.bytes.per.second", "10000000000"), BugHooks.NONE);
        SimHost follower = cluster.replicas(AT).getLast();
        follower.stop();
        cluster.await("it has stopped", 30_000, () -> !follower.isUp());
        for (Target target : List.of(Target.OLDEST_SEGMENT, Target.MIDDLE_SEGMENT)) {
            follower.flipBit(target.find(follower.disk(), AT).orElseThrow(), 0, BatchFormat.RECORDS * Byte.SIZE);
        }
        follower.start();
        cluster.run(59_000);
        // The pass begins after a minute, and its first repair waits for these.
        cluster.hosts.stream().filter(host -> host != follower).forEach(host -> {
            host.disk().dropCaches();
            host.delayIo(300_000_000);
        });
        cluster.run(15_000);
        assertEquals(
                2,
                requireNonNull(follower.broker())
                        .replicas()
                        .integrityStats()
                        .repaired()
                        .sum());
    }

    /** The reason why a simulation may wait as long for the scrubber as its disks need. */
    @Test
    void flippedBitsThatNoScrubHasReachedHarmNoClient() throws IOException {
        var cluster = filled(3, Map.of("log.scrub.interval.ms", "0"), BugHooks.NONE);
        SimHost preferred = cluster.replicas(AT).getFirst();
        preferred.stop();
        cluster.await("it has stopped", 30_000, () -> !preferred.isUp());
        for (Target target : List.of(Target.OLDEST_SEGMENT, Target.MIDDLE_SEGMENT)) {
            preferred.flipBit(target.find(preferred.disk(), AT).orElseThrow(), 0, BatchFormat.RECORDS * Byte.SIZE);
        }
        preferred.disk().dropCaches();
        preferred.start();
        cluster.await("it leads again", 30_000, () -> cluster.partition(AT).leader() == preferred.id());
        cluster.produce(AT, 500);
        var integrity = requireNonNull(preferred.broker()).replicas().integrityStats();
        assertEquals(0, integrity.detected().sum());

        cluster.verify(AT);
        assertEquals(2, integrity.repaired().sum());
    }

    private static ScriptedCluster filled(int replicas, Map<String, String> settings, BugHooks bugs) {
        var all = new HashMap<>(settings);
        all.put("log.roll.ms", "900");
        var cluster = new ScriptedCluster(Seeds.first(), all, bugs);
        cluster.createTopic(AT.topic(), 1, replicas, Map.of());
        cluster.produce(AT, 3_500);
        return cluster;
    }

    private static void delete(ScriptedCluster cluster, SimHost host, Target target) {
        FileFault.DELETED.apply(host, target.find(host.disk(), AT).orElseThrow(), host.disk(), cluster.random);
    }

    private static long logBytes(SimHost host, Path directory) throws IOException {
        long bytes = 0;
        for (Path path : host.disk().files()) {
            if (path.startsWith(directory) && path.toString().endsWith(".log")) {
                try (DiskFile file = host.disk().open(path, Disk.Mode.READ)) {
                    bytes += file.size();
                }
            }
        }
        return bytes;
    }

    private static BugHooks changingReports(Consumer<ReplicaReport.Builder> change) {
        return new BugHooks() {
            @Override
            public Object onMessageToController(int host, Object message) {
                if (!(message instanceof SessionRequest request) || !request.hasHeartbeat()) {
                    return message;
                }
                SessionRequest.Builder changed = request.toBuilder();
                changed.getHeartbeatBuilder()
                        .getReplicaReportsBuilder()
                        .getReportsBuilderList()
                        .forEach(change);
                return changed.build();
            }
        };
    }
}
