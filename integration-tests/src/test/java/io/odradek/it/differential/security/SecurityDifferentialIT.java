package io.odradek.it.differential.security;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.differential.security.Prober.Access;
import io.odradek.it.differential.security.Scenario.Listener;
import io.odradek.it.migrate.ApacheKafka;
import io.odradek.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Odradek starts where Apache Kafka starts, except for the refusals in docs/operate/security.md, and admits the same clients to the same
 * operations. {@code -Dsecurity.examples=REGEX} selects examples and mistakes by name.
 * The nodes' files stay in {@code target/clusters/security}.
 */
@SideBySide
final class SecurityDifferentialIT {
    private final Path work = Path.of(System.getProperty("it.work", "target/clusters"), "security")
            .toAbsolutePath();
    private final Path keys = work.resolve("keys");
    private final DocumentedUnsupportedKeys refusals = DocumentedUnsupportedKeys.read();
    private final Prober prober;

    SecurityDifferentialIT() throws Exception {
        Utils.delete(work.toFile());
        Files.createDirectories(keys);
        prober = new Prober(new Keys(keys), Tokens.issue(keys));
    }

    @TestFactory
    Stream<DynamicTest> bothServersAdmitTheSameClients() throws IOException {
        String examples = System.getProperty("security.examples", "bitnami|unsigned-tokens");
        return Stream.concat(
                        Seeds.stream(2).mapToObj(ScenarioGenerator::generate),
                        Stream.concat(Examples.read().stream(), ScenarioGenerator.withMistakes())
                                .filter(example -> example.name().matches(examples)))
                .map(scenario -> dynamicTest(scenario.name(), () -> {
                    List<String> differences = compare(scenario);
                    differences.forEach(difference -> System.out.println(scenario.name() + ": " + difference));
                    assertTrue(differences.isEmpty(), () -> report(scenario, differences));
                }));
    }

    private List<String> compare(Scenario scenario) throws IOException, GeneralSecurityException {
        Path home = work.resolve(scenario.name());
        try (var apache = new SecuredNode(ApacheKafka.distribution(), scenario, home.resolve("apache"), keys);
                var odradek = new SecuredNode(Distribution.underTest(), scenario, home.resolve("odradek"), keys)) {
            boolean odradekStarts = odradek.starts();
            if (!apache.starts()) {
                assertTrue(scenario.hasMistake(), () -> "Apache Kafka did not start: " + apache.output());
                return odradekStarts ? List.of("Only Odradek starts. Apache Kafka: " + apache.output()) : List.of();
            }
            if (!odradekStarts) {
                return refusals.explain(scenario, odradek.output())
                        ? List.of()
                        : List.of("Only Apache Kafka starts. Odradek: " + odradek.output());
            }
            assertFalse(scenario.hasMistake(), "both servers accept the mistake");
            List<String> differences = new ArrayList<>();
            prepare(scenario, apache, odradek, differences);
            compareClients(scenario, apache, odradek, differences);
            return differences;
        }
    }

    /** Creates the ACLs as the first administrator that Apache Kafka accepts. There is none if no ACL can be created. */
    private void prepare(Scenario scenario, SecuredNode apache, SecuredNode odradek, List<String> differences)
            throws GeneralSecurityException {
        for (Listener listener : scenario.listeners()) {
            if (listener.name().equals(Scenario.CONTROLLER)) {
                continue;
            }
            for (Client client : Client.administrators(listener.protocol())) {
                if (prober.prepare(client, apache.port(listener), scenario.acls())) {
                    if (!prober.prepare(client, odradek.port(listener), scenario.acls())) {
                        differences.add("%s, %s: only Apache Kafka creates ACLs".formatted(listener, client));
                    }
                    return;
                }
            }
        }
    }

    private void compareClients(Scenario scenario, SecuredNode apache, SecuredNode odradek, List<String> differences)
            throws GeneralSecurityException {
        List<Access> outcomes = new ArrayList<>();
        for (Listener listener : scenario.listeners()) {
            if (listener.name().equals(Scenario.CONTROLLER)) {
                if (Prober.controllerAcceptsPlaintext(apache.port(listener), false)
                        != Prober.controllerAcceptsPlaintext(odradek.port(listener), true)) {
                    differences.add(listener + ": only one of the controllers serves a peer without TLS and SASL");
                }
                continue;
            }
            for (Client client : Client.all(listener, prober.tokens().keySet())) {
                Access expected = prober.probe(client, apache.port(listener));
                Access actual = prober.probe(client, odradek.port(listener));
                outcomes.add(expected);
                if (!expected.sameAs(actual)) {
                    differences.add("%s, %s: %s".formatted(listener, client, actual.describeAgainst(expected)));
                }
            }
        }
        long admitted = outcomes.stream().filter(Access::admitted).count();
        System.out.printf(
                "%s: Apache Kafka admitted %d of %d clients, with %d different sets of permissions%n",
                scenario.name(),
                admitted,
                outcomes.size(),
                outcomes.stream().filter(Access::admitted).distinct().count());
        assertFalse(
                admitted == 0 || admitted == outcomes.size(), "the scenario must admit some clients and reject others");
    }

    private String report(Scenario scenario, List<String> differences) {
        String name = scenario.name();
        String replay = name.startsWith("seed-")
                ? "-Dsecurity.examples= -Dodradek.seed=" + name.substring("seed-".length())
                : "-Dsecurity.examples=" + name;
        return "%s\nSettings and logs: %s\nReplay: ./test integration-tests SecurityDifferentialIT %s"
                .formatted(String.join("\n", differences), work.resolve(name), replay);
    }
}
