package io.odradek.controller.state.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.TieringHarness;
import io.odradek.controller.state.context.ApiError;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A message that offers to accept a loss first names the backup, if there is one. */
final class BackupAdviceTest {
    private static final String BACKUP = "a backup of 1970-01-01T00:00:00Z";

    private final TieringHarness tiering = new TieringHarness(Map.of());
    private final ControllerHarness harness = tiering.controller;

    BackupAdviceTest() {
        tiering.createWithHead("tiered");
        assertEquals(ErrorCode.NONE, tiering.send(2, TieringHarness.report(true, 1)));
        harness.create("t", 1);
    }

    private void publishBackup() {
        assertEquals(ErrorCode.NONE, tiering.send(2, TieringHarness.pin(harness.offset)));
    }

    private static void assertBackupPrecedes(String advice, String message) {
        assertTrue(message.contains(BACKUP) && message.indexOf(BACKUP) < message.indexOf(advice), message);
    }

    private List<String> replaceDisk(int disk) {
        harness.die(1);
        BrokerRegistration usual = harness.registration(1, "", new UUID(8L << 12, disk), -1);
        var registration = new BrokerRegistration(
                usual.clusterId(),
                1,
                usual.incarnationId(),
                usual.endpoints(),
                "",
                List.of(new UUID(7, disk)),
                usual.sessionTimeouts(),
                -1,
                false,
                List.of(),
                Map.of(new UUID(7, disk), 0L),
                usual.features(),
                usual.stream());
        BrokerRegistration.Reply reply = harness.register(registration, true);
        assertEquals(ApiError.NONE, reply.error());
        return reply.warnings();
    }

    @Test
    void aReplacedDisk() {
        var _ = replaceDisk(1);
        assertFalse(replaceDisk(2).getFirst().contains("backup"));
        publishBackup();
        assertBackupPrecedes("--election-type unclean", replaceDisk(3).getFirst());
    }

    private String refusedCancellation() {
        var request = new AlterReassignments(true, List.of(new AlterReassignments.Item("t", 0, null)));
        return String.valueOf(harness.run(ControllerState.alterReassignments(request))
                .results()
                .getFirst()
                .message());
    }

    @Test
    void aReassignmentAwayFromTheLastCompleteReplica() {
        harness.reassign("t", 2, 3);
        harness.alterIsr("t", 1, 2);
        harness.die(1);
        assertFalse(refusedCancellation().contains("backup"));
        publishBackup();
        assertBackupPrecedes("allow unclean elections", refusedCancellation());
    }
}
