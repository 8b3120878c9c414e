package io.odradek.tools.explain;

import static io.odradek.tools.explain.FactsFixture.alarms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.undelete.DeletedTopicSummary;
import io.odradek.tools.explain.facts.DeletedTopicFacts;
import io.odradek.tools.explain.facts.TopicDeletion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class DeletedTopicRulesTest {
    private static final String TOPICS = "bin/kafka-topics.sh --bootstrap-server b1:9092 ";
    private static final List<Finding> NEVER_COMMITTED = List.of(Finding.warning("never-committed", ""));

    private final List<DeletedTopicSummary> listing = new ArrayList<>();
    private final List<HistoryEvent> history = new ArrayList<>();
    private final Set<String> existing = new HashSet<>();
    private final Set<String> lostOffsets = new HashSet<>();
    private long nowMs = 600_000;

    private DeletedTopicRules rules() {
        return new DeletedTopicRules(
                new DeletedTopicFacts(TopicDeletion.of(listing, history), existing, lostOffsets, List.of("orders")),
                nowMs,
                FactsFixture.COMMANDS);
    }

    private void retain(int id) {
        listing.addFirst(new DeletedTopicSummary("orders", new UUID(0, id), 3, 0, 3_600_000, 100, 0, 0, 0));
    }

    private void event(EventKind kind, String cause, String oldValue, String newValue) {
        history.add(HistoryEvent.builder(0, kind.code(), HistorySubject.topic("orders"))
                .change(oldValue, newValue)
                .cause(cause)
                .principal("User:anna")
                .build());
    }

    private void deleteAndCreate(String outcome, String cause) {
        event(EventKind.TOPIC_DELETED, "admin-request", "id A, 3 partitions", outcome);
        event(EventKind.TOPIC_CREATED, cause, "", "");
        existing.add("orders");
    }

    @Test
    void anUnknownTopicThatWasDeletedCanBeRestored() {
        retain(1);
        List<Finding> findings = rules().addToTopic(new FactsFixture().rules().topic("topic orders"));
        assertEquals("unknown-topic! topic-deleted", alarms(findings));
        assertEquals(
                "Topic orders was deleted 10 min ago, and is retained for another 50 min (restorable).",
                findings.getLast().text());
        assertEquals(
                TOPICS + "--restore --topic orders", findings.getLast().next().getLast());
        assertEquals(List.of(), rules().addToCluster(List.of()));

        retain(2);
        assertEquals(
                TOPICS + "--restore --topic-id AAAAAAAAAAAAAAAAAAAAAg",
                rules().addToTopic(List.of()).getLast().next().getLast());
    }

    @Test
    void aTopicThatWasNeverDeletedOrWasRestoredGetsNoFinding() {
        event(EventKind.TOPIC_CREATED, "auto-creation", "", "");
        assertEquals(List.of(), rules().addToTopic(List.of()));

        deleteAndCreate("restorable until", "auto-creation");
        event(EventKind.TOPIC_DELETED, "admin-request", "id B, 1 partition", "restorable until");
        retain(2);
        event(EventKind.TOPIC_RESTORED, "admin-request", "orders", "");
        assertEquals(List.of(), rules().addToTopic(List.of()));
    }

    @Test
    void aGroupWithoutAnAssignmentIsShownTheDeletedTopics() {
        List<Finding> findings = rules().addToGroup(List.of(Finding.problem("nothing-assigned", "")));
        assertEquals(List.of(TOPICS + "--list-deleted"), findings.getLast().next());
    }

    @Test
    void anAutoCreationIsAWarningAndReplacesNeverCommitted() {
        retain(1);
        deleteAndCreate("restorable until", "auto-creation");
        List<Finding> findings = rules().addToGroup(NEVER_COMMITTED);
        assertEquals("topic-recreated", alarms(findings));
        assertEquals(
                "Topic orders was deleted 10 min ago by User:anna, and is retained for another 50 min (restorable)."
                        + " A new topic of that name was auto-created 10 min ago by User:anna. It has none of the old"
                        + " one's records, configs or group offsets.",
                findings.getLast().text());
        assertEquals(
                TOPICS + "--restore --topic-id AAAAAAAAAAAAAAAAAAAAAQ --restore-as orders-restored",
                findings.getLast().next().getLast());
        assertEquals(findings, rules().addToCluster(List.of()));

        history.clear();
        assertEquals("topic-recreated", alarms(rules().addToGroup(NEVER_COMMITTED)));
    }

    @Test
    void anAdministratorsCreationIsAWarningOnlyForAGroupThatLostItsOffsets() {
        retain(1);
        deleteAndCreate("restorable until", "admin-request");
        assertEquals(List.of(), rules().addToCluster(List.of()));
        assertEquals("topic-recreated", rules().addToTopic(List.of()).getLast().cause());
        assertEquals("never-committed", alarms(rules().addToGroup(NEVER_COMMITTED)));
        lostOffsets.add("orders");
        assertEquals("topic-recreated", alarms(rules().addToGroup(NEVER_COMMITTED)));
    }

    @Test
    void aFinalDeletionIsNamedWithoutARestore() {
        deleteAndCreate("not restorable", "auto-creation");
        assertCannotBeRestored();

        deleteAndCreate("restorable until", "auto-creation");
        event(EventKind.TOPIC_PURGED, "expired", "id A", "");
        assertCannotBeRestored();

        nowMs = 3_600_000;
        assertEquals(List.of(), rules().addToCluster(List.of()));
    }

    private void assertCannotBeRestored() {
        Finding finding = rules().addToCluster(List.of()).getFirst();
        assertTrue(finding.text().matches(".*cannot be restored.*auto-created.*"), finding::text);
        assertEquals(
                List.of("bin/kafka-explain.sh --bootstrap-server b1:9092 --history --topic orders"), finding.next());
    }
}
