package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class ComparisonPartsTest {
    @Test
    void everyAcceptedDifferenceIsDocumentedAndEveryDocumentedOneAccepted() throws IOException {
        Set<String> documented = Files.readAllLines(Path.of("../docs/reference/compatibility.md")).stream()
                .takeWhile(line -> !line.equals("## Pipelined requests"))
                .filter(line -> line.startsWith("| ") && !line.startsWith("| Case"))
                .map(line -> line.split("\\|")[1].strip())
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(
                documented,
                AcceptedDifferences.RULES.stream()
                        .map(AcceptedDifferences.Rule::name)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void listElementsAreMatchedByKeyInAnyOrder() {
        Struct a = struct("name", "a", "isInternal", false);
        Struct b = a.with("name", "b");
        var differences = Difference.between(
                "Metadata",
                struct("topics", List.of(a, b)),
                struct("topics", List.of(b.with("isInternal", true), a, a)));
        assertEquals(
                List.of("Metadata.topics.isInternal: false / true", "Metadata.topics: absent / present"),
                differences.stream().map(Difference::signature).toList());
    }

    @Test
    void aRuleHoldsOnlyInItsDirectionAndUnderItsCondition() {
        assertTrue(accepts(true, Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.NONE));
        assertTrue(!accepts(false, Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.NONE));
        assertTrue(!accepts(true, Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION));
    }

    private static boolean accepts(boolean create, Errors apache, Errors odradek) {
        var exchange = new Exchange(ApiKeys.METADATA, 12, struct("allowAutoTopicCreation", create), struct());
        return AcceptedDifferences.find(new DifferenceContext(
                        new Difference("Metadata.topics.errorCode", apache, odradek, struct(), struct()),
                        List.of(exchange)))
                .isPresent();
    }

    @Test
    void shrinkingKeepsOnlyTheStepsAndThePipeliningThatAreNeeded() {
        List<Step> all = IntStream.range(0, 40)
                .mapToObj(seed -> new Step(Operation.METADATA, seed, true))
                .toList();
        var shrunk = Shrinker.shrink(
                new Comparison.Finding("", all, ""),
                steps -> Optional.of(new Comparison.Finding("", steps, ""))
                        .filter(_ ->
                                steps.contains(all.get(7)) && steps.stream().anyMatch(it -> it.seed() == 30)));
        assertEquals(List.of(all.get(7), new Step(Operation.METADATA, 30, false)), shrunk.steps());
    }

    @Test
    void theSeedsOfCiDrawEveryOperation() {
        assertEquals(
                EnumSet.allOf(Operation.class),
                LongStream.rangeClosed(1, 150)
                        .mapToObj(Generator::sequence)
                        .flatMap(List::stream)
                        .map(Step::operation)
                        .collect(Collectors.toSet()));
    }
}
