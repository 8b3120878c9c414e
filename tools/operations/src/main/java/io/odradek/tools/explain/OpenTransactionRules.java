package io.odradek.tools.explain;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.TransactionFacts;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Diagnoses open and hanging transactions that block {@code read_committed} consumers. Pure. */
record OpenTransactionRules(ClusterFacts facts, SuggestedCommands commands) {

    /**
     * @param minAgeMs the age from which a transaction that its coordinator knows is reported
     */
    List<Finding> findings(long minAgeMs) {
        return facts.logs().transactions().stream()
                .filter(open -> open.id() == null || open.ageMs() >= minAgeMs)
                .collect(Collectors.groupingBy(
                        open -> open.producerId() + " " + open.id(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(this::finding)
                .toList();
    }

    private Finding finding(List<TransactionFacts> parts) {
        TransactionFacts first = parts.stream()
                .filter(part -> !isOffsets(part.partition()))
                .findFirst()
                .orElse(parts.getFirst());
        List<TopicPartition> blocked =
                parts.stream().map(TransactionFacts::partition).toList();
        String effect = effect(first, blocked.stream().anyMatch(OpenTransactionRules::isOffsets));
        String id = first.id();
        if (id == null) {
            String text =
                    "A transaction of producer %d is open on %s, and no coordinator lists it: it %s, and no timeout will end it. %s"
                            .formatted(
                                    first.producerId(),
                                    FindingFormat.partitions(blocked),
                                    first.orphaned() ? "hangs" : "probably hangs",
                                    effect);
            return first.orphaned()
                    ? Finding.problem("transaction-hanging", text)
                            .with(DestructiveAdvice.abortTransaction(first, commands))
                    : Finding.problem(
                            "transaction-hanging",
                            text + " Not checked: whether ACLs merely hide its transactional id.",
                            "Run this again once every broker is up, as a user with DescribeConfigs on the cluster.");
        }
        // A question about a group does not cover the partitions that its application writes to.
        List<TopicPartition> application = (isOffsets(first.partition()) ? first.written() : blocked)
                .stream()
                        .filter(partition -> !isOffsets(partition))
                        .sorted(Comparator.comparing(TopicPartition::toString))
                        .toList();
        String where = application.isEmpty() ? "" : " on " + FindingFormat.partitions(application);
        return Finding.warning(
                "transaction-open",
                "The transaction of %s has been open%s for %s; it times out after %s. %s"
                        .formatted(
                                id,
                                where,
                                FindingFormat.time(first.ageMs()),
                                FindingFormat.time(first.timeoutMs()),
                                effect),
                "Have its producer commit, or wait. If the producer is gone, the timeout ends the transaction, and so does a new producer with the same transactional.id.",
                commands.of("transactions", "describe --transactional-id ?", id));
    }

    private String effect(TransactionFacts first, boolean commitsOffsets) {
        TopicPartition partition = first.partition();
        String offsets = "commits offsets, so a consumer that is newly assigned their partitions waits until it ends.";
        if (isOffsets(partition)) {
            return (first.written().stream().allMatch(OpenTransactionRules::isOffsets) ? "It " : "It also ") + offsets;
        }
        long end = facts.after().ends().getOrDefault(partition, first.startOffset());
        return "Consumers with isolation.level=read_committed stop at offset %d of %s, %s before its end.%s"
                .formatted(
                        first.startOffset(),
                        partition,
                        FindingFormat.count(end - first.startOffset(), "record"),
                        commitsOffsets ? " The transaction also " + offsets : "");
    }

    private static boolean isOffsets(TopicPartition partition) {
        return partition.topic().equals(ReservedTopics.GROUPS);
    }
}
