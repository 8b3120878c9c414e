package io.odradek.tools.acls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.CommandException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.junit.jupiter.api.Test;

/** The expected messages are those of Apache's kafka-acls 4.4.0. */
final class AclPartsTest {

    private static String validationError(String... given) {
        return AclOptionValidator.validationError(Set.of(given)::contains).orElse("");
    }

    @Test
    void conflictingOptionsAreReported() {
        assertEquals("", validationError("bootstrap-server", "list"));
        assertEquals("", validationError("bootstrap-server", "add", "allow-principal", "topic"));
        assertEquals(
                "Command must include exactly one action: --list, --add, --remove.",
                validationError("bootstrap-server", "list", "add"));
        assertEquals(
                "Option \"[list]\" can't be used with option \"[allow-principal]\"",
                validationError("bootstrap-server", "list", "allow-principal"));
        assertEquals(
                "With --producer you must specify a --topic",
                validationError("bootstrap-server", "add", "allow-principal", "producer", "group"));
        assertTrue(validationError("bootstrap-server", "add", "topic")
                .startsWith("You must specify one of: --allow-principal"));
        assertTrue(validationError("bootstrap-server", "remove").startsWith("You must provide at least one"));
        assertTrue(AclOptionValidator.validationError(PatternType.MATCH).isPresent());
        assertTrue(AclOptionValidator.validationError(PatternType.PREFIXED).isEmpty());
    }

    private static Map<String, Set<AclOperation>> plan(AclOptions options) {
        return AclPlan.of(options).entrySet().stream()
                .collect(Collectors.toMap(
                        e -> e.getKey().name(),
                        e -> e.getValue().stream()
                                .map(entry -> entry.operation())
                                .collect(Collectors.toSet())));
    }

    @Test
    void producerAndConsumerOptionsExpandToTheirOperations() {
        var options = new AclOptions();
        options.allowed.add("User:anna");
        options.topics.add("wool");
        options.groups.add("knitters");
        options.consumer = true;
        assertEquals(
                Map.of("wool", Set.of(AclOperation.READ, AclOperation.DESCRIBE), "knitters", Set.of(AclOperation.READ)),
                plan(options));
        options.groups.clear();
        options.consumer = false;
        options.producer = true;
        options.idempotent = true;
        assertEquals(
                Map.of(
                        "wool",
                        Set.of(AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE),
                        "kafka-cluster",
                        Set.of(AclOperation.IDEMPOTENT_WRITE)),
                plan(options));
    }

    @Test
    void operationsAreParsedInAnySpellingAndMustSuitTheResource() {
        var options = new AclOptions();
        options.denied.add("User:bert");
        options.topics.add("wool");
        options.operations.addAll(List.of("DescribeConfigs", "alter_configs", "READ"));
        assertEquals(
                Set.of(AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS, AclOperation.READ),
                plan(options).get("wool"));
        options.operations.add("IdempotentWrite");
        assertThrows(CommandException.class, () -> AclPlan.of(options));
        options.operations.clear();
        options.denied.add("bert");
        assertThrows(CommandException.class, () -> AclPlan.of(options));
    }
}
