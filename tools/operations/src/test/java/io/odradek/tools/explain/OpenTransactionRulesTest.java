package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.TransactionFacts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A transaction that commits offsets is open on the offsets topic too. */
final class OpenTransactionRulesTest {
    private static final TopicPartition OFFSETS = new TopicPartition("__consumer_offsets", 0);
    private static final TopicPartition PAYMENTS = new TopicPartition("payments", 3);

    private static void assertText(String pattern, Set<TopicPartition> written, TopicPartition... blocked) {
        var fixture = new FactsFixture();
        List<TransactionFacts> parts = Stream.of(blocked)
                .map(partition -> new TransactionFacts(partition, 1, 7, "till", 90_000, 900_000, false, written))
                .toList();
        fixture.logs = new LogFacts(Map.of(), Map.of(), parts);
        String text = fixture.rules().cluster().getFirst().text();
        assertTrue(text.matches(pattern) && !text.contains(OFFSETS.topic()), text);
    }

    @Test
    void theApplicationsPartitionIsNamed() {
        assertText(
                ".* open on payments-3 for .* offset 7 of payments-3.* also commits offsets.*",
                Set.of(OFFSETS, PAYMENTS),
                OFFSETS,
                PAYMENTS);
    }

    @Test
    void itIsNamedEvenIfTheQuestionCoversOnlyTheOffsets() {
        assertText(".* open on payments-3 for .* also commits offsets.*", Set.of(OFFSETS, PAYMENTS), OFFSETS);
    }

    @Test
    void aTransactionMayHaveOnlyOffsets() {
        assertText(".* open for 90 s.* It commits offsets.*", Set.of(OFFSETS), OFFSETS);
    }
}
