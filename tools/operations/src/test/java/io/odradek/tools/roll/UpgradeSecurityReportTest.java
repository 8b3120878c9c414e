package io.odradek.tools.roll;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cluster.NodeSecurity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

final class UpgradeSecurityReportTest {
    private static final String MAP = "listener.security.protocol.map";

    /** A plaintext node of release 2. */
    private final Map<String, String> node = new HashMap<>(Map.of(
            "log.flush.policy",
            "sync",
            "listeners",
            "PLAINTEXT://:9092,CONTROLLER://:9093",
            "controller.listener.names",
            "CONTROLLER",
            "max.connections.per.ip",
            "2147483647",
            MAP,
            "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT"));

    private String report(boolean legacy, AclBinding... acls) {
        return String.join(
                "\n",
                new UpgradeSecurityReport(Map.of(1, new NodeSecurity(node)), List.of(), legacy, List.of(acls)).lines());
    }

    @Test
    void aPlaintextNodeHasNoItemOfItsOwn() {
        assertTrue(report(true).startsWith("An upgrade"));
        assertFalse(report(true).contains("Node 1"), report(true));
    }

    @Test
    void onlyAProxyOfRelease3IsWarnedOf() {
        node.put(NodeSecurity.AUDIT_ONLY, "false");
        assertEquals("", report(false));
        node.put("rest.proxy.listener", "localhost:8082");
        assertTrue(report(false).matches("(?s).*Node 1: .*other v2 error codes"), report(false));
        node.put("remote.log.read.only", "false");
        assertEquals("", report(false));
    }

    @Test
    void theSettingsOfAnEarlierReleaseDecideWhatIsListed() {
        node.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        node.put("max.connections.per.ip.overrides", "10.0.0.1:0");
        node.put(MAP, "CONTROLLER:SSL");
        var deny = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "t", PatternType.LITERAL),
                new AccessControlEntry("User:*", "10.0.0.0/8", AclOperation.READ, AclPermissionType.DENY));
        String report = report(true, deny);
        for (String item : List.of(
                "listener is missing",
                "TLS_RSA",
                "max.connections.per.ip",
                "address range",
                "ACLs will be enforced",
                "if the controller listener has")) {
            assertTrue(report.contains(item), item + " in " + report);
        }
        assertFalse(report.contains("JAAS"), report);
    }

    @Test
    void aLaterReleaseHasOnlyWhatLevel0Excepted() {
        node.put(NodeSecurity.AUDIT_ONLY, "false");
        node.put(MAP, "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL");
        node.put("listener.name.controller.ssl.client.auth", "requested");
        assertEquals(2, report(true).lines().count());
        assertTrue(report(true).contains("Node 1: the controller listener will refuse plaintext"));
        assertEquals("", report(false));
    }

    @Test
    void apacheKafkaHasNothing() {
        node.remove("log.flush.policy");
        node.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        assertEquals("", report(true));
    }
}
