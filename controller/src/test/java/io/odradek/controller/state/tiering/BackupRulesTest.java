package io.odradek.controller.state.tiering;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.state.TieringHarness;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.tiering.BackupAttempt;
import io.odradek.wire.control.tiering.BackupPhase;
import io.odradek.wire.control.tiering.BeginBackup;
import io.odradek.wire.control.tiering.EndBackup;
import io.odradek.wire.control.tiering.PinBackup;
import io.odradek.wire.control.tiering.ReportBackupPhase;
import io.odradek.wire.control.tiering.TieringOperation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The controller's rules for the phases of a backup. */
final class BackupRulesTest {

    private final TieringHarness harness = new TieringHarness(Map.of());

    @BeforeEach
    void beginBackup() {
        harness.createWithHead("t");
        assertEquals(ErrorCode.NONE, harness.send(1, TieringHarness.report(true, 1)));
        assertEquals(ErrorCode.NONE, harness.send(1, begin(0, 1)));
    }

    private static TieringOperation.Builder begin(long previousId, long token) {
        return TieringOperation.newBuilder()
                .setBeginBackup(
                        BeginBackup.newBuilder().setPreviousId(previousId).setToken(token));
    }

    private BackupAttempt attempt() {
        return harness.tiering().backupAttempt();
    }

    private TieringOperation.Builder finished(BackupPhase phase) {
        return TieringOperation.newBuilder()
                .setReportBackupPhase(
                        ReportBackupPhase.newBuilder().setId(attempt().getId()).setPhase(phase));
    }

    private void finish(BackupPhase phase) {
        for (int broker = 1; broker <= 3; broker++) {
            assertEquals(phase, attempt().getPhase());
            assertEquals(ErrorCode.NONE, harness.send(broker, finished(phase)));
            harness.assertNoEffect(ErrorCode.NONE, broker, finished(phase));
        }
    }

    @Test
    void aPhaseEndsWhenEveryParticipantHasFinishedIt() {
        List.of(BackupPhase.HOLD, BackupPhase.OFFSETS, BackupPhase.CUT, BackupPhase.STORE)
                .forEach(this::finish);
        assertEquals(BackupPhase.UPLOAD, attempt().getPhase());
        assertEquals("", attempt().getProblem());
    }

    @Test
    void aTransactionCoordinatorThatAppearsBeforeTheLastSampleSpoilsTheCut() {
        finish(BackupPhase.HOLD);
        finish(BackupPhase.OFFSETS);
        harness.controller.createWith(CoordinatorTopics.TRANSACTIONS, Map.of(), 1, 2, 3);
        finish(BackupPhase.CUT);
        assertEquals("a transaction coordinator moved during the cut", attempt().getProblem());
    }

    @Test
    void lateOperationsOfAReplacedAttemptHaveNoEffect() {
        long first = attempt().getId();
        TieringOperation.Builder report = finished(BackupPhase.HOLD);
        assertEquals(ErrorCode.NONE, harness.send(1, begin(first, 2)));

        harness.assertNoEffect(ErrorCode.NONE, 1, begin(first, 2));
        harness.assertNoEffect(ErrorCode.INVALID_UPDATE_VERSION, 1, begin(0, 1));
        harness.assertNoEffect(ErrorCode.NONE, 2, report);
        harness.assertNoEffect(
                ErrorCode.NONE,
                1,
                TieringOperation.newBuilder()
                        .setEndBackup(EndBackup.newBuilder().setToken(1)));
        var pin = PinBackup.newBuilder()
                .setStoreId(TieringHarness.STORE)
                .setBackup(new BackupPin(first, 0, "a/complete", first, List.of()).toProto());
        harness.assertNoEffect(
                ErrorCode.INVALID_UPDATE_VERSION,
                1,
                TieringOperation.newBuilder().setPinBackup(pin));
    }
}
