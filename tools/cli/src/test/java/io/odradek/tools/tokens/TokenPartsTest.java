package io.odradek.tools.tokens;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.security.token.delegation.TokenInformation;
import org.junit.jupiter.api.Test;

/** The expected messages are those of Apache's kafka-delegation-tokens 4.4.0. */
final class TokenPartsTest {

    private static String validationError(String... given) {
        return TokenOptionValidator.validationError(Set.of(given)::contains).orElse("");
    }

    @Test
    void conflictingOptionsAreReported() {
        assertEquals("", validationError("bootstrap-server", "command-config", "describe"));
        assertEquals("", validationError("bootstrap-server", "command-config", "create", "max-life-time-period"));
        assertEquals(
                "Command must include exactly one action: --create, --renew, --expire or --describe",
                validationError("create", "describe"));
        assertEquals("Missing required argument \"[command-config]\"", validationError("bootstrap-server", "describe"));
        assertEquals(
                "Missing required argument \"[renew-time-period]\"",
                validationError("bootstrap-server", "command-config", "renew", "hmac", "expiry-time-period"));
        assertEquals(
                "Option \"[expire]\" can't be used with option \"[owner-principal]\"",
                validationError(
                        "bootstrap-server",
                        "command-config",
                        "expire",
                        "hmac",
                        "expiry-time-period",
                        "owner-principal"));
    }

    @Test
    void aTokenIsARow() {
        var anna = new KafkaPrincipal("User", "anna");
        var otto = new KafkaPrincipal("User", "otto");
        var info = new TokenInformation(
                "KEjzQ5m9Quy5JNiig9v1dA", anna, otto, List.of(otto, anna), 0, 604_800_000, 86_400_000);
        var token = new DelegationToken(info, "abc".getBytes(StandardCharsets.UTF_8));
        assertEquals(
                List.of(
                        "TOKENID         HMAC                           OWNER           REQUESTER       RENEWERS                  ISSUEDATE       EXPIRYDATE      MAXDATE        ",
                        "",
                        "KEjzQ5m9Quy5JNiig9v1dA YWJj                           User:anna       User:otto       [User:otto, User:anna]    1970-01-01T00:00 1970-01-02T00:00 1970-01-08T00:00"),
                TokenText.table(List.of(token), ZoneOffset.UTC));
    }
}
