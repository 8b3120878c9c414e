package io.odradek.tools.explain;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.state.PartitionView;
import java.util.List;

/** Diagnoses why a consumer group could not be described. Pure. */
record CoordinatorRules(ClusterFacts facts, SuggestedCommands commands) {

    List<Finding> findings(String group) {
        if (facts.after().groups().containsKey(group)) {
            return List.of();
        }
        List<PartitionView> offsetsPartition = facts.where(one -> one.topic().equals(ReservedTopics.GROUPS));
        if (!offsetsPartition.isEmpty()
                && !facts.responds(offsetsPartition.getFirst().leader())) {
            return List.of(Finding.problem(
                    "no-coordinator",
                    ("Group %s can neither rebalance nor commit: its coordinator is the leader of %s, and"
                                    + " no such leader responds.")
                            .formatted(group, offsetsPartition.getFirst()),
                    "Bring back %s. Then:"
                            .formatted(FindingFormat.ids(
                                    "broker",
                                    offsetsPartition.getFirst().replicas().stream()
                                            .filter(id -> !facts.responds(id)
                                                    || !offsetsPartition
                                                            .getFirst()
                                                            .isr()
                                                            .contains(id))
                                            .toList())),
                    commands.explain("--group ?", group)));
        }
        long needed = facts.brokerSettings().number("offsets.topic.replication.factor", 0);
        int registered = facts.brokers().size();
        // A single-node cluster needs only one replica, unless the key is set explicitly.
        boolean applies =
                registered > 1 || facts.brokerSettings().overrides().contains("offsets.topic.replication.factor");
        if (offsetsPartition.isEmpty() && facts.gaps().isEmpty() && applies && registered < needed) {
            return List.of(
                    Finding.problem(
                            "no-offsets-topic",
                            ("There is no group %s, because %s does not exist. If consumers are trying to join, it"
                                            + " probably cannot be created: offsets.topic.replication.factor is %d, with %s"
                                            + " registered.")
                                    .formatted(
                                            group,
                                            ReservedTopics.GROUPS,
                                            needed,
                                            FindingFormat.count(registered, "broker")),
                            "Start more brokers. If the cluster is meant to be this small, set offsets.topic.replication.factor accordingly and restart."));
        }
        return new MissingFactRules(facts, commands)
                .absent(
                        "unknown-group",
                        "There is no consumer, share or streams group %s: no consumer has joined it, or its offsets have expired."
                                .formatted(group),
                        "groups",
                        "--list");
    }
}
