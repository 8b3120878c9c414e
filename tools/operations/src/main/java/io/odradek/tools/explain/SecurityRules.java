package io.odradek.tools.explain;

import io.odradek.tools.cluster.NodeSecurity;
import io.odradek.tools.explain.facts.BrokerFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Diagnoses nodes that are less strict than their security settings suggest. Pure.
 *
 * @param legacy whether the cluster is known to be at {@code security.version} 0
 */
record SecurityRules(List<BrokerFacts> brokers, boolean legacy, SuggestedCommands commands) {
    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        String raise = commands.of("features", "upgrade --feature ?", NodeSecurity.FEATURE + "=1");
        where(node -> legacy && node.ignoresAclsIfLegacy())
                .ifPresent(ids -> findings.add(Finding.problem(
                        "acls-not-enforced",
                        "ACLs are not enforced on %s, so every client may do everything there: super.users is not set, and the cluster was formatted by an earlier release and is at security.version 0."
                                .formatted(ids),
                        "Add the ACLs that clients need; authorizer.audit.only=true logs the missing ones. Set super.users on every node, and upgrade all nodes. Then:",
                        raise)));
        where(node -> legacy && node.acceptsPlaintextIfLegacy())
                .ifPresent(ids -> findings.add(Finding.problem(
                        "controller-plaintext",
                        ("The controller listener has ssl.client.auth=requested on %s, and the cluster is"
                                        + " at security.version 0. Controllers with this setting accept plaintext peers and"
                                        + " give them full access.")
                                .formatted(ids),
                        "Make sure that every node reaches the controllers by SSL, and upgrade all nodes. Then:",
                        raise)));
        where(node -> node.isTrue(NodeSecurity.ALLOW_PLAINTEXT))
                .ifPresent(
                        ids -> findings.add(
                                Finding.warning(
                                        "controller-plaintext",
                                        ("%s is true on %s. Controllers with this setting accept plaintext"
                                                        + " peers and give them full access.")
                                                .formatted(NodeSecurity.ALLOW_PLAINTEXT, ids),
                                        "Once every node uses the secured controller listener, remove the setting and restart the nodes one at a time.")));
        where(node -> node.isTrue(NodeSecurity.AUDIT_ONLY))
                .ifPresent(
                        ids -> findings.add(
                                Finding.warning(
                                        "acls-audit-only",
                                        "%s is true on %s, so denials are only logged there."
                                                .formatted(NodeSecurity.AUDIT_ONLY, ids),
                                        "Once the audit log has no more 'Would have refused' lines, remove the setting and restart the nodes one at a time.")));
        if (where(NodeSecurity::hasAuthorizer).isPresent()) {
            where(node -> node.isOdradek() && !node.hasAuthorizer())
                    .ifPresent(ids -> findings.add(Finding.warning(
                            "authorizer-missing",
                            "Other brokers have an authorizer, but authorizer.class.name is not set on %s: there every client may read and write everything."
                                    .formatted(ids),
                            "Set authorizer.class.name and super.users as on the other brokers, and restart.")));
        }
        return findings;
    }

    /** The brokers that match {@code test}, formatted for a message. */
    private Optional<String> where(Predicate<NodeSecurity> test) {
        List<Integer> ids = brokers.stream()
                .filter(broker -> test.test(new NodeSecurity(broker.settings().values())))
                .map(BrokerFacts::id)
                .toList();
        return ids.isEmpty() ? Optional.empty() : Optional.of(FindingFormat.ids("broker", ids));
    }
}
