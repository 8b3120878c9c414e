package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.QuorumFacts;
import io.odradek.tools.partitions.StopSafety;
import io.odradek.tools.state.QuorumView;
import java.util.List;

/** Diagnoses the controller quorum: whether it has a majority, and how many more failures it tolerates. Pure. */
record QuorumRules(ClusterFacts facts, SuggestedCommands commands) {

    List<Finding> findings() {
        return switch (facts.quorum()) {
            case QuorumFacts.Unknown _ -> List.of();
            case QuorumFacts.Unresponsive _ -> List.of(lost());
            case QuorumFacts.Available available ->
                lagging(available.view()).isEmpty() ? List.of() : List.of(degraded(available.view()));
        };
    }

    /** With a long election timeout, voters are contacted less often, so a short lag is no reason for a warning. */
    private List<Integer> lagging(QuorumView quorum) {
        return quorum.lagging(Math.max(
                StopSafety.VOTER_BEHIND_MS_MAX,
                facts.brokerSettings().number("controller.quorum.election.timeout.ms", 0)));
    }

    private Finding lost() {
        String voters = facts.brokerSettings().text("controller.quorum.voters");
        String named = voters.isEmpty() ? facts.brokerSettings().text("controller.quorum.bootstrap.servers") : voters;
        return Finding.problem(
                "quorum-lost",
                "Brokers respond, but no active controller does: the quorum has probably lost its"
                        + " majority. Until it recovers no leader is elected, no ISR changes and no topic is"
                        + " created, and the leaders and ISRs that brokers report may be stale."
                        + (named.isEmpty() ? "" : " The configuration names these controllers: " + named + "."),
                "Start the controllers that are down, with their original disks; do not format them. Then:",
                commands.of("metadata-quorum", "describe --status"),
                "Only if the disks of a majority are lost or damaged, follow docs/operate/recovery.md. It begins with a dry run on"
                        + " stopped nodes, which writes nothing: kafka-storage.sh recover --config server.properties --dry-run");
    }

    private Finding degraded(QuorumView quorum) {
        List<Integer> lagging = lagging(quorum);
        int left = quorum.voters().size() - lagging.size();
        return Finding.warning(
                "quorum-short",
                ("The quorum is missing %s, down or lagging behind the active controller %d. %d of %d"
                                + " voters are left and %d are needed: %s.")
                        .formatted(
                                FindingFormat.ids("controller", lagging),
                                quorum.leader(),
                                left,
                                quorum.voters().size(),
                                quorum.majority(),
                                left > quorum.majority()
                                        ? (left - quorum.majority()) + " more may fail"
                                        : "one more failure stops all elections and metadata changes"),
                "Bring back %s before you stop any other. Then:".formatted(FindingFormat.ids("controller", lagging)),
                commands.of("metadata-quorum", "describe --replication"));
    }
}
