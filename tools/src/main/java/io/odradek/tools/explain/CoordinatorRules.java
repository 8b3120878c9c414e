package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.Facts;
import io.odradek.tools.explain.facts.Partition;
import java.util.List;

/** Why a group could not be described. Pure. */
record CoordinatorRules(Facts facts, Commands commands) {

    List<Finding> findings(String group) {
        if (facts.after().groups().containsKey(group)) {
            return List.of();
        }
        List<Partition> home = facts.where(one -> one.topic().equals(Facts.OFFSETS_TOPIC));
        if (!home.isEmpty() && !facts.answers(home.getFirst().leader())) {
            return List.of(Finding.problem(
                    "no-coordinator",
                    "Group %s can neither rebalance nor commit: its coordinator is the leader of %s, and none answers."
                            .formatted(group, home.getFirst()),
                    "Bring back %s. Then:"
                            .formatted(Words.ids(
                                    "broker",
                                    home.getFirst().replicas().stream()
                                            .filter(id -> !facts.answers(id)
                                                    || !home.getFirst().isr().contains(id))
                                            .toList())),
                    commands.explain("--group ?", group)));
        }
        long needed = facts.brokerSettings().number("offsets.topic.replication.factor", 0);
        int registered = facts.brokers().size();
        // A node that is a cluster of its own needs one replica, unless the key is set.
        boolean applies = registered > 1 || facts.brokerSettings().own().contains("offsets.topic.replication.factor");
        if (home.isEmpty() && facts.gaps().isEmpty() && applies && registered < needed) {
            return List.of(Finding.problem(
                    "no-offsets-topic",
                    "There is no group %s, for %s does not exist. If consumers are trying to join, it probably cannot be created: offsets.topic.replication.factor is %d, with %s registered."
                            .formatted(group, Facts.OFFSETS_TOPIC, needed, Words.count(registered, "broker")),
                    "Start more brokers, or lower offsets.topic.replication.factor in server.properties and restart."));
        }
        return new GapRules(facts, commands)
                .absent(
                        "unknown-group",
                        "There is no consumer group %s: nobody has joined it, or its offsets have expired."
                                .formatted(group),
                        "groups",
                        "--list");
    }
}
