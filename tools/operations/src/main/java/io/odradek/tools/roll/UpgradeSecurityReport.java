package io.odradek.tools.roll;

import io.odradek.tools.cluster.NodeSecurity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclBinding;

/**
 * Lists the security checks that become stricter in a cluster when it is upgraded from release 1 or 2, or at
 * {@code security.version} 0. It also warns of the REST proxy's change after release 3. Pure.
 *
 * @param brokers the brokers whose configuration could be read
 * @param unreadable the other unfenced brokers
 * @param legacy whether the cluster is at {@code security.version} 0
 */
record UpgradeSecurityReport(
        Map<Integer, NodeSecurity> brokers, List<Integer> unreadable, boolean legacy, Collection<AclBinding> acls) {
    private static final String OAUTH = "sasl.oauthbearer.";

    private record Rule(Predicate<NodeSecurity> applies, String text) {}

    private static final List<Rule> AT_UPGRADE = List.of(
            new Rule(
                    UpgradeSecurityReport::hasUnmappedListener,
                    "a listener is missing from listener.security.protocol.map; the node may refuse to start"),
            new Rule(
                    node -> node.controllerProtocol().startsWith("SASL"),
                    "the controller listener will use SASL, as its protocol says, instead of plaintext"),
            new Rule(
                    NodeSecurity::hasAuthorizer,
                    "a client on the inter-broker listener loses a broker's permissions, and a controller"
                            + " with an authorizer checks forwarded requests by its own super.users"),
            new Rule(
                    node -> uses(node, "SSL"),
                    "TLS_RSA cipher suites are off unless listed, jdk.tls.disabledAlgorithms applies, and"
                            + " a key that does not match its certificate fails startup"),
            new Rule(
                    node -> uses(node, "SASL_SSL")
                            && node.text("ssl.client.auth").matches("(?i)required|requested"),
                    "ssl.client.auth will no longer apply to SASL_SSL listeners; prefix it with listener.name.NAME. to keep client certificates there"),
            new Rule(
                    node -> uses(node, "SASL"),
                    "JAAS files are read, escapes in JAAS values are interpreted, empty passwords are"
                            + " refused, and a custom login module fails startup"),
            new Rule(
                    node -> !node.text(OAUTH + "jwks.endpoint.url").isEmpty(),
                    "OAuth tokens need iat and an RSA key of at least 2048 bits, and an expected audience or issuer is checked despite allow.unverified.*"),
            new Rule(
                    node -> !node.text("max.connections.per.ip.overrides").isEmpty()
                            || !node.text("max.connections.per.ip").matches("|" + Integer.MAX_VALUE),
                    "max.connections.per.ip and its overrides will also limit brokers and administrators"));

    private static final List<Rule> AT_LEVEL = List.of(
            new Rule(
                    NodeSecurity::ignoresAclsIfLegacy,
                    "ACLs will be enforced although super.users is not set, so a client without an ACL is denied; set super.users, or authorizer.audit.only=true"),
            new Rule(
                    NodeSecurity::acceptsPlaintextIfLegacy,
                    "the controller listener will refuse plaintext peers despite ssl.client.auth=requested, unless controller.listener.allow.plaintext=true"),
            new Rule(
                    node -> node.isEarlierRelease() && node.controllerProtocol().equals("SSL"),
                    "if the controller listener has ssl.client.auth=requested, it will refuse plaintext peers, unless controller.listener.allow.plaintext=true"));

    private static final List<Rule> AFTER_RELEASE_3 = List.of(
            new Rule(
                    node -> !node.text("rest.proxy.listener").isEmpty(),
                    "the REST proxy will send JSON keys such as {\"id\":1.50} to other partitions, and return other v2 error codes"));

    /** The report; empty if there is nothing to warn of. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (brokers.values().stream().anyMatch(NodeSecurity::isEarlierRelease)) {
            lines.add("An upgrade to this version will tighten:");
            lines.addAll(items(AT_UPGRADE, NodeSecurity::isEarlierRelease));
            long ranges = acls.stream()
                    .filter(acl -> acl.entry().host().contains("/"))
                    .count();
            if (ranges > 0) {
                lines.add("  ACLs with an address range as their host (%d) will take effect, both Allow and Deny"
                        .formatted(ranges));
            }
            lines.add("  Security settings that a node now ignores with a warning will be enforced, or fail"
                    + " its startup. Those, listener.name.* keys and separate controllers cannot be read"
                    + " from here: see docs/operate/upgrade.md.");
        }
        List<String> changes = items(AFTER_RELEASE_3, UpgradeSecurityReport::predatesRelease4);
        if (!changes.isEmpty()) {
            lines.add("An upgrade to this version will change:");
            lines.addAll(changes);
        }
        List<String> atLevel = items(AT_LEVEL, _ -> legacy);
        if (!atLevel.isEmpty()) {
            lines.add(
                    "This cluster is at %s 0, whose exceptions end with the upgrade:".formatted(NodeSecurity.FEATURE));
            lines.addAll(atLevel);
        }
        if (legacy && !unreadable.isEmpty()) {
            lines.add(
                    "The settings of nodes %s could not be read, so what an upgrade tightens there is unknown: see docs/operate/upgrade.md."
                            .formatted(unreadable));
        }
        return lines;
    }

    private List<String> items(List<Rule> rules, Predicate<NodeSecurity> filter) {
        List<String> items = new ArrayList<>();
        for (Rule rule : rules) {
            List<String> ids = new TreeMap<>(brokers)
                    .entrySet().stream()
                            .filter(broker -> filter.and(rule.applies).test(broker.getValue()))
                            .map(broker -> broker.getKey().toString())
                            .toList();
            if (!ids.isEmpty()) {
                items.add(
                        "  %s %s: %s".formatted(ids.size() == 1 ? "Node" : "Nodes", String.join(",", ids), rule.text));
            }
        }
        return items;
    }

    /** A broker describes every key that its release has. */
    private static boolean predatesRelease4(NodeSecurity node) {
        return node.isOdradek() && !node.configs().containsKey("remote.log.read.only");
    }

    private static boolean uses(NodeSecurity node, String protocolPart) {
        return node.listenerProtocols().values().stream().anyMatch(protocol -> protocol.contains(protocolPart));
    }

    /** A plaintext controller listener needs no entry in the default map. */
    private static boolean hasUnmappedListener(NodeSecurity node) {
        boolean defaultMap = node.text("listener.security.protocol.map").matches("((\\w+):\\2,?){4}");
        return node.listenerProtocols().containsValue("") && (!defaultMap || uses(node, "SSL") || uses(node, "SASL"));
    }
}
