package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.tools.explain.facts.Reachability;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SecurityRulesTest {
    private static final String STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private final FactsFixture fixture = new FactsFixture();

    private void broker(int id, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("log.flush.policy", "sync");
        fixture.broker(id, false, Reachability.ANSWERS, all);
    }

    @Test
    void migrationSettingsAndABrokerWithoutTheAuthorizerAreWarnings() {
        broker(1, Map.of("authorizer.class.name", STANDARD, "authorizer.audit.only", "true"));
        broker(2, Map.of("controller.listener.allow.plaintext", "true"));
        assertEquals(
                "controller-plaintext acls-audit-only authorizer-missing",
                FactsFixture.alarms(fixture.rules().cluster()));
    }
}
