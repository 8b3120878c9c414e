package io.odradek.broker.metadata;

import java.util.List;
import java.util.Map;

/** Probes other brokers for the controller. Confined to the control event loop. */
public interface Witness {
    /** Probes these brokers from now on, and no others. */
    void probe(List<Integer> brokers);

    /** By broker: whether it answered its latest probe. */
    Map<Integer, Boolean> results();
}
