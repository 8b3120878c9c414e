package io.odradek.tools.explain.facts;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** The controllers, as the active one sees them. */
public sealed interface QuorumFacts {

    /** Not asked, or the question was refused. */
    record Unknown() implements QuorumFacts {}

    /** Brokers answer, but no controller answers them. */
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
     * @param behindMs since it last had the whole log, by the leader's clock; the largest long for never
     */
    record Voter(int id, long behindMs) {}
}
