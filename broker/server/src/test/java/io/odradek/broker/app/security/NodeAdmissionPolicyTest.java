package io.odradek.broker.app.security;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.app.TestNode;
import io.odradek.broker.control.PeerIdentity;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.config.security.AuthorizerKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.server.ControlAccess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how the authorizer decides which peers are nodes. */
final class NodeAdmissionPolicyTest {
    private static final PeerIdentity PLAINTEXT = new PeerIdentity.Unknown("the connection does not use TLS");
    private static final PeerIdentity OTHER = new PeerIdentity.Authenticated("User:CN=other", "10.0.0.2");
    private static final String AUTHORIZER =
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final String REQUIRED = "ssl.client.auth=required";

    private boolean hadNarrowAdmission;

    private NodeAdmissionPolicy nodes(String... settings) {
        Map<String, String> properties = TestNode.properties(Path.of("/data"), 9093);
        properties.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL");
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            properties.put(parts[0], parts[1]);
        }
        BrokerConfig config = BrokerConfig.of(properties);
        return new NodeAdmissionPolicy(
                config,
                NodeTopology.of(config),
                "CN=own"::equals,
                new ControlAccess.ListenerContext(() -> ClusterImage.EMPTY, () -> -1, Map.of(), hadNarrowAdmission));
    }

    private static boolean admits(NodeAdmissionPolicy nodes, PeerIdentity peer) {
        return nodes.denialReason(peer, 2).isEmpty();
    }

    @Test
    void requestedAdmitsNoPlaintext() {
        NodeAdmissionPolicy nodes = nodes("listener.name.controller.ssl.client.auth=requested");
        assertFalse(nodes.allowsPlaintext() || admits(nodes, PLAINTEXT));
        assertFalse(admits(nodes(), PLAINTEXT));
        assertTrue(admits(nodes("controller.listener.allow.plaintext=true"), PLAINTEXT));
    }

    @Test
    void withoutAnAuthorizerEveryTrustedCertificateIsAdmitted() {
        assertTrue(admits(nodes(), OTHER));
    }

    @Test
    void beforeTheAclsAreKnownOnlySuperUsersAreAdmitted() {
        assertTrue(admits(nodes(AUTHORIZER, REQUIRED, "super.users=User:CN=other"), OTHER));
        assertFalse(admits(nodes(AUTHORIZER, REQUIRED, "allow.everyone.if.no.acl.found=true"), OTHER));
    }

    @Test
    void anonymousCountsOnlyWhereApacheKafkaAsksForNoCertificate() {
        assertTrue(admits(nodes(AUTHORIZER, "super.users=User:ANONYMOUS"), OTHER));
        assertFalse(admits(nodes(AUTHORIZER, "super.users=User:ANONYMOUS"), PLAINTEXT));
        assertFalse(admits(nodes(AUTHORIZER, REQUIRED, "super.users=User:ANONYMOUS"), OTHER));
    }

    @Test
    void plaintextCannotBeAllowedBesideSasl() {
        assertThrows(
                ConfigException.class,
                () -> nodes(
                        "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_SSL",
                        "controller.listener.allow.plaintext=true"));
    }

    @Test
    void anUpgradeAloneAdmitsNoFurtherCertificate() {
        hadNarrowAdmission = true;
        for (String setting : List.of(REQUIRED, "authorizer.class.name=" + AuthorizerKeys.STANDARD)) {
            var refusal = assertThrows(ConfigException.class, () -> nodes(setting));
            assertTrue(refusal.toString().contains("Set node.principal"), refusal::toString);
        }
        NodeAdmissionPolicy named = nodes("node.principal=User:CN=own");
        assertFalse(admits(named, OTHER));
        assertTrue(admits(named, new PeerIdentity.Authenticated("User:CN=own", "10.0.0.2")));
    }
}
