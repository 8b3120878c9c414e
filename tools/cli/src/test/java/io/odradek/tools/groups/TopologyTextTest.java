package io.odradek.tools.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.GlobalStore;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Processor;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Sink;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Source;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Subtopology;
import org.junit.jupiter.api.Test;

final class TopologyTextTest {
    private static final Source SOURCE = new Source("in", Set.of("b", "a"), Set.of("count", "out"), Set.of());
    private static final Processor COUNT = new Processor("count", Set.of("counts"), Set.of(), Set.of("in"));
    private static final StreamsGroupTopologyDescription TOPOLOGY = new StreamsGroupTopologyDescription(
            List.of(
                    new Subtopology(
                            "0", List.of(SOURCE, COUNT, new Sink("out", Optional.of("c"), Set.of(), Set.of("in")))),
                    new Subtopology("1", List.of(new Sink("routed", Optional.empty(), Set.of(), Set.of())))),
            List.of(new GlobalStore(SOURCE, COUNT)));

    /** The text is what Apache's command 4.4.0 makes of the same topology. */
    @Test
    void aTopologyReadsAsApachesCommandPrintsIt() {
        assertEquals("""
                Topologies:
                   Sub-topology: 0
                    Source: in (topics: [a, b])
                      --> count, out
                    Processor: count (stores: [counts])
                      --> none
                      <-- in
                    Sink: out (topic: c)
                      <-- in

                   Sub-topology: 1
                    Sink: routed (topic: null)
                      <-- none

                   Sub-topology: 2 for global store (will not generate tasks)
                    Source: in (topics: [a, b])
                      --> count, out
                    Processor: count (stores: [counts])
                      --> none
                      <-- in

                """, TopologyText.of(TOPOLOGY));
    }
}
