package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ClusterImage;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TransactionalProducer;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.tier.BackupsAreConsistent;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.control.AlterTieringRequest;
import io.odradek.wire.control.tiering.TieringOperation;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Verifies that the simulator's checker notices a backup whose cut runs through a transaction. As a planted bug it would
 * need too many seeds.
 */
@VirtualTime
final class BackupCheckerTest {
    private static final int BACKUPS = 20;

    /** The hold expires at once, and the coordinators' reports of that are lost. */
    private static final BugHooks MARKERS_NOT_HELD = new BugHooks() {
        @Override
        public AlterTieringRequest onTieringRequest(AlterTieringRequest request, ClusterImage committed) {
            AlterTieringRequest.Builder changed = request.toBuilder();
            for (TieringOperation.Builder operation : changed.getOperationsBuilderList()) {
                if (operation.hasBeginBackup()) {
                    operation.getBeginBackupBuilder().setHoldMs(0);
                } else if (operation.getReportBackupPhase().getProblem().contains("markers")) {
                    operation.getReportBackupPhaseBuilder().clearProblem();
                }
            }
            return changed.build();
        }
    };

    /** Checks backups of transactions that span two brokers, one of which commits its markers late. */
    private static void checkBackups(BugHooks bugs) {
        var script = new TieredScript(
                Map.of("remote.log.backup.interval.ms", "100", "remote.log.object.bytes", "100000"), 4, 1, bugs);
        List<SimPartition> partitions = script.createTopic("tx", List.of(List.of(2), List.of(4)), Map.of()).stream()
                .map(partition -> partition.at)
                .toList();
        script.host(4).delayIo(30_000_000);
        List<TransactionalProducer> producers = Stream.of("a", "b", "c")
                .map(id -> new TransactionalProducer(id, partitions, new ClientHistory() {}, script.cluster::client))
                .toList();
        var checker = new BackupsAreConsistent(script.bucket);
        checker.watch(producers, partitions);
        for (TransactionalProducer producer : producers) {
            producer.pauseAtMost(10);
            producer.begin();
        }
        for (int waited = 0; waited < 60_000 && checker.count() < BACKUPS; waited += 20) {
            script.run(20);
            checker.onMetadata(script.image());
        }
        assertEquals(BACKUPS, checker.count());
        assertTrue(producers.stream().allMatch(producer -> producer.attempts().size() > 3), producers::toString);
    }

    @Test
    void withTheHoldEveryBackupIsConsistent() {
        checkBackups(BugHooks.NONE);
    }

    @Test
    void withoutTheHoldTheCheckerFindsAHalfVisibleTransaction() {
        Violation violation = assertThrows(Violation.class, () -> checkBackups(MARKERS_NOT_HELD));
        assertTrue(String.valueOf(violation.getMessage()).contains("visible"), violation::getMessage);
    }
}
