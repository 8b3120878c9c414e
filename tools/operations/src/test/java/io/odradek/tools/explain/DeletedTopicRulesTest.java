package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.common.undelete.DeletedTopicSummary;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class DeletedTopicRulesTest {
    private final DeletedTopicRules rules = new DeletedTopicRules(
            () -> List.of(new DeletedTopicSummary("orders", new UUID(1, 2), 3, 0, 3_600_000, 100, 0, 0, 0)),
            600_000,
            FactsFixture.COMMANDS);
    private final List<Finding> unknown = new FactsFixture().rules().topic("topic orders");

    @Test
    void anUnknownTopicThatWasDeletedCanBeRestored() {
        List<Finding> findings = rules.addTo(unknown, "orders");
        assertEquals("unknown-topic! topic-deleted", FactsFixture.alarms(findings));
        assertEquals(
                "Topic orders was deleted 10 min ago, and is retained for another 50 min (restorable).",
                findings.getLast().text());
        assertEquals(
                "bin/kafka-topics.sh --bootstrap-server b1:9092 --restore --topic orders",
                findings.getLast().next().getLast());
    }

    @Test
    void otherTopicsAndLiveOnesGetNoSuchAdvice() {
        assertEquals(unknown, rules.addTo(unknown, "odrers"));
        assertEquals(List.of(), rules.addTo(List.of(), "orders"));
    }

    @Test
    void aGroupWithoutAnAssignmentIsShownTheDeletedTopics() {
        List<Finding> findings = rules.addTo(List.of(Finding.problem("nothing-assigned", "")), null);
        assertEquals(
                List.of("bin/kafka-topics.sh --bootstrap-server b1:9092 --list-deleted"),
                findings.getLast().next());
    }
}
