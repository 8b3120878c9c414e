package io.odradek.tools.explain.facts;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** The state of the controller quorum, as the active controller reports it. */
public sealed interface QuorumFacts {

    /** The quorum was not queried, or the request was rejected. */
    record Unknown() implements QuorumFacts {}

    /** Brokers respond, but cannot reach an active controller. */
    record Unresponsive() implements QuorumFacts {}

    /**
     * @param adding the replicas that each running reassignment adds
     */
    record Available(int leader, List<Voter> voters, Map<TopicPartition, List<Integer>> adding) implements QuorumFacts {
        public Available {
            voters = List.copyOf(voters);
            adding = Map.copyOf(adding);
        }

        public int majority() {
            return voters.size() / 2 + 1;
        }
    }

    /**
     * @param behindMs the time since the voter was last caught up, by the leader's clock; {@code Long.MAX_VALUE}
     *     if it never was
     */
    record Voter(int id, long behindMs) {}
}
