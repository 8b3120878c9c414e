package io.odradek.tools.explain;

import io.odradek.tools.cluster.NodeSecurity;
import io.odradek.tools.explain.facts.BrokerFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Diagnoses nodes that are less strict than their security settings suggest. Pure. */
record SecurityRules(List<BrokerFacts> brokers) {
    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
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
