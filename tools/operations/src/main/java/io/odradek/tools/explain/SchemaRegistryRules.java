package io.odradek.tools.explain;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.explain.facts.BrokerStatus.SchemaRegistry;
import io.odradek.tools.explain.facts.ClusterFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Diagnoses the schema registry from the reports of the brokers on which it runs. Pure. */
record SchemaRegistryRules(ClusterFacts facts, SuggestedCommands commands) {
    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        Map<String, List<Integer>> brokersByProblem = new TreeMap<>();
        twice(one -> !one.problem().isEmpty())
                .forEach((id, one) -> brokersByProblem
                        .computeIfAbsent(one.problem(), _ -> new ArrayList<>())
                        .add(id));
        brokersByProblem.forEach((problem, ids) -> findings.add(Finding.problem(
                "schema-registry-unavailable",
                "The schema registry on %s serves only the ids that it knows, and validated topics may reject writes: %s"
                        .formatted(FindingFormat.ids("broker", ids), problem),
                "Fix that cause; see docs/use/schemas.md. To check the topic:",
                commands.explain("--topic ?", ReservedTopics.SCHEMAS))));

        var loading = twice(one -> !one.loaded() && one.problem().isEmpty());
        if (!loading.isEmpty()) {
            findings.add(Finding.warning(
                    "schema-registry-loading",
                    "The schema registry on %s is still loading _schemas. Its requests and validated writes wait."
                            .formatted(FindingFormat.ids("broker", loading.keySet())),
                    "If this lasts, check that _schemas is being compacted."));
        }
        contents(findings);
        return findings;
    }

    /** All brokers read the same records, so the first that reports a fault stands for all. */
    private void contents(List<Finding> findings) {
        String advice =
                "Its server.log names them. Stop whatever else writes to _schemas, and deny Write on that topic.";
        now(one -> one.skippedRecords() > 0).entrySet().stream()
                .limit(1)
                .forEach(one -> findings.add(Finding.warning(
                        "schema-records-skipped",
                        "Broker %d could not read %s of _schemas. Schemas in them are missing."
                                .formatted(
                                        one.getKey(),
                                        FindingFormat.count(one.getValue().skippedRecords(), "record")),
                        advice)));
        now(one -> one.ambiguousIds() > 0).entrySet().stream()
                .limit(1)
                .forEach(one -> findings.add(Finding.warning(
                        "schema-ids-ambiguous",
                        "Broker %d found %s with more than one schema in _schemas. Consumers may decode with the wrong one."
                                .formatted(
                                        one.getKey(),
                                        FindingFormat.count(one.getValue().ambiguousIds(), "id")),
                        advice)));
        now(one -> one.usedBytes() >= 0.9 * one.limitBytes())
                .forEach(
                        (id, one) -> findings.add(
                                Finding.warning(
                                        "limit-reached",
                                        "The schema registry on broker %d uses %s, and rejects new schemas at %s."
                                                .formatted(
                                                        id,
                                                        FindingFormat.bytes(one.usedBytes()),
                                                        FindingFormat.bytes(one.limitBytes())),
                                        "Delete versions permanently, or raise schema.registry.state.max.bytes or -Xmx; see docs/reference/limits.md.")));
    }

    private SortedMap<Integer, SchemaRegistry> now(Predicate<SchemaRegistry> symptom) {
        SortedMap<Integer, SchemaRegistry> found = new TreeMap<>();
        facts.after().reports().status().forEach((id, status) -> {
            if (status.schemaRegistry() != null && symptom.test(status.schemaRegistry())) {
                found.put(id, status.schemaRegistry());
            }
        });
        return found;
    }

    private SortedMap<Integer, SchemaRegistry> twice(Predicate<SchemaRegistry> symptom) {
        SortedMap<Integer, SchemaRegistry> found = now(symptom);
        found.keySet()
                .removeIf(id -> !facts.reportedTwice(
                        id, status -> status.schemaRegistry() != null && symptom.test(status.schemaRegistry())));
        return found;
    }
}
