package io.odradek.tools.explain.facts;

import io.odradek.tools.state.QuorumView;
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
    record Available(QuorumView view, Map<TopicPartition, List<Integer>> adding) implements QuorumFacts {
        public Available {
            adding = Map.copyOf(adding);
        }
    }
}
