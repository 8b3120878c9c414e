package io.odradek.broker.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LoginAuditLogTest {
    private final List<String> lines = new ArrayList<>();
    private long nanos;
    private final LoginAuditLog audit = new LoginAuditLog(lines::add, () -> nanos);

    @Test
    void aNameCannotForgeAFieldOrALine() {
        audit.failed("CLIENTS", "PLAIN", "x\" address=10.0.0.9\nFailed", "127.0.0.1", "wrong\r\npassword");
        assertEquals(
                List.of(
                        "Failed login: principal=\"User:x\\\" address=10.0.0.9\\\\u000aFailed\" address=127.0.0.1 operation=Authenticate"
                                + " resource=Listener:CLIENTS outcome=Denied mechanism=PLAIN reason=\"wrong password\""),
                lines);
    }

    @Test
    void aFloodIsCountedInFullAndLoggedInPart() {
        for (int i = 0; i < LoginAuditLog.LINES_PER_SECOND + 7; i++) {
            audit.failed("CLIENTS", "PLAIN", "anna", "127.0.0.1", "wrong");
        }
        assertEquals(LoginAuditLog.LINES_PER_SECOND, lines.size());
        assertEquals(LoginAuditLog.LINES_PER_SECOND + 7, audit.failures("CLIENTS"));
        nanos += 1_000_000_000;
        audit.failed("OTHER", "PLAIN", "anna", "127.0.0.1", "wrong");
        assertTrue(lines.getLast().endsWith(" suppressed=7"), lines.getLast());
        assertEquals(1, audit.failures("OTHER"));
    }
}
