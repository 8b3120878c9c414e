package io.odradek.it.arch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.core.importer.Locations;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks that the production code satisfies every architecture rule, and that every rule detects its violation in the
 * {@code sample} package.
 */
final class ArchitectureTest {
    private static final String SAMPLE = "io.odradek.it.arch.sample";

    /** A rule, and the elements of the sample that it must report. */
    private record Check(String name, Function<ArchitectureRules, ArchRule> rule, List<String> expectedViolations) {}

    private static final List<String> IMPURITIES = List.of(
            "Impure.clock",
            "Impure.calendar",
            "Impure.thread",
            "Impure.file",
            "Impure.random",
            "Impure.socket",
            "Impure.lock");

    private static final List<Check> CHECKS = checks();

    @TestFactory
    Stream<DynamicTest> productionCodeSatisfiesEveryRule() {
        JavaClasses production = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> !location.contains("/odradek/it/"))
                .withImportOption(location -> !location.contains("/odradek/testing/"))
                .importLocations(productionLocations());
        assertTrue(production.contain("io.odradek.http.service.DefaultSchemaService"));
        return CHECKS.stream()
                .map(check -> DynamicTest.dynamicTest(
                        check.name,
                        () -> check.rule
                                .apply(new ArchitectureRules("io.odradek"))
                                .check(production)));
    }

    /** The schema modules are not on the class path, where their libraries would clash with those of the tests. */
    private static List<Location> productionLocations() {
        List<Location> locations = new ArrayList<>(Locations.ofPackage("io.odradek"));
        for (String module : List.of(
                "schemas/formats",
                "schemas/registry",
                "schemas/client",
                "http/server",
                "http/proxy",
                "http/service",
                "iceberg")) {
            locations.add(Location.of(
                    Path.of("..", module, "target/classes").toAbsolutePath().normalize()));
        }
        return locations;
    }

    @TestFactory
    Stream<DynamicTest> everyRuleDetectsItsSampleViolation() {
        JavaClasses sample = new ClassFileImporter().importPackages(SAMPLE);
        return CHECKS.stream()
                .filter(check -> !check.expectedViolations.isEmpty())
                .map(check -> DynamicTest.dynamicTest(check.name, () -> {
                    var result = check.rule.apply(new ArchitectureRules(SAMPLE)).evaluate(sample);
                    String report = result.getFailureReport().toString();
                    check.expectedViolations.forEach(
                            name -> assertTrue(report.contains(name), () -> name + " not in " + report));
                }));
    }

    /** The product's source files, relative to the repository. */
    private static List<String> sources() throws IOException {
        Matcher modules = Pattern.compile("<module>((?!integration-tests|benchmarks|common/testing).*)</module>")
                .matcher(Files.readString(Path.of("../pom.xml")));
        List<String> sources = new ArrayList<>();
        while (modules.find()) {
            Path directory = Path.of("..", modules.group(1), "src/main/java");
            try (Stream<Path> files = Files.isDirectory(directory) ? Files.walk(directory) : Stream.empty()) {
                files.map(file -> file.toString().substring("../".length()))
                        .filter(file -> file.endsWith(".java"))
                        .forEach(sources::add);
            }
        }
        return sources;
    }

    @Test
    void aPackageIsInOneModuleIsNamedAfterItsFolderAndExplainsItself() throws IOException {
        Map<String, String> modules = new HashMap<>();
        for (String source : sources()) {
            String[] parts = source.replaceFirst("/[^/]*$", "").split("/src/main/java/io/odradek/", 2);
            assertEquals(parts[0], modules.computeIfAbsent(parts[1], _ -> parts[0]), parts[1]);
            // Release 1 has frozen the names of the last two.
            String folder = parts[1].matches("log/(io|shard)")
                    ? "common"
                    : parts[1].split("/", 2)[0].replaceFirst("^log$", "log-storage");
            assertEquals(folder, parts[0].split("/", 2)[0], source);
            assertTrue(Files.exists(Path.of("..", source).resolveSibling("package-info.java")), source);
        }
    }

    /** The exception has a promised API, and subpackages would make its internals public. Forwarders do not count. */
    @Test
    void aPackageHasAtMost40Classes() throws IOException {
        Map<String, Integer> sizes = new HashMap<>();
        for (String source : sources()) {
            if (!source.endsWith("package-info.java")) {
                sizes.merge(source.replaceAll(".*/odradek/|/[^/]*$", ""), 1, Integer::sum);
            }
        }
        sizes.values().removeIf(size -> size <= 40);
        assertEquals(Set.of("log/partition"), sizes.keySet());
    }

    /** The exceptions: two ids of Apache's tools, and the compatibility packages. */
    @Test
    void aClientIdSelectsNoBehaviour() throws IOException {
        var comparison = Pattern.compile(
                "[cC]lientId(\\(\\))?\\s*\\.(equals|startsWith|endsWith|matches|contains)|(equals|switch |contains|matcher)\\([\\w.(), ]*[cC]lientId");
        Set<String> comparing = new TreeSet<>();
        for (String source : sources()) {
            if (source.matches("(broker|controller|wire|common|config|raft|log-storage)/.*")
                    && !source.contains("/compat/")
                    && comparison
                            .matcher(Files.readString(Path.of("..", source)))
                            .find()) {
                comparing.add(source.replaceAll(".*/|\\.java", ""));
            }
        }
        assertEquals(Set.of("OffsetEvents", "ProduceHandler"), comparing);
    }

    private static List<Check> checks() {
        var checks = new ArrayList<Check>();
        addDependencyCheck(checks, "common", "common.KnowsRaft");
        addDependencyCheck(checks, "config", "config.KnowsControllerState");
        addDependencyCheck(checks, "log", "log.batch.KnowsRaft");
        addDependencyCheck(checks, "wire", "wire.codec.KnowsDisk");
        addDependencyCheck(checks, "raft", "raft.runtime.KnowsWire");
        addDependencyCheck(checks, "controller", "controller.server.KnowsBroker");
        addDependencyCheck(checks, "broker", "broker.api.KnowsRaft");
        addDependencyCheck(checks, "client", "client.KnowsRaft");
        addDependencyCheck(checks, "tools", "tools.KnowsController");
        addDependencyCheck(checks, "schemas", "schemas.KnowsController");
        addDependencyCheck(checks, "iceberg", "iceberg.KnowsController");
        checks.add(new Check(
                "broker uses only the controller's image package",
                ArchitectureRules::brokerUsesOnlyTheImage,
                List.of("broker.api.KnowsControllerState")));
        checks.add(new Check(
                "broker.coordinator does not use broker.share",
                rules -> rules.doesNotUse("broker.coordinator", "broker.share"),
                List.of("broker.coordinator.KnowsShare")));
        checks.add(new Check(
                "tools.cluster does not use tools.storage",
                rules -> rules.doesNotUse("tools.cluster", "tools.storage"),
                List.of("tools.cluster.KnowsStorage")));
        for (String area : ArchitectureRules.PURE) {
            checks.add(new Check(
                    area + " is pure",
                    rules -> rules.pure(area),
                    // All pure packages share one rule, so one sample violation is enough.
                    area.equals("raft.core") ? IMPURITIES : List.of()));
        }
        checks.add(new Check(
                "threads are created only in runtime packages",
                ArchitectureRules::threadsStartInShells,
                List.of("StartsThreads.platform", "StartsThreads.virtual", "StartsThreads.pool")));
        checks.add(new Check(
                "files are opened only in log.io",
                ArchitectureRules::filesOpenInLogIo,
                List.of("OpensFiles.channel", "OpensFiles.read", "OpensFiles.stream")));
        checks.add(new Check(
                "POSIX-only calls are made only in PosixFiles",
                ArchitectureRules::posixCallsAreGuarded,
                List.of("NeedsPosix.permissions", "NeedsPosix.links", "NeedsPosix.inode")));
        checks.add(new Check(
                "a node opens no file in a way that keeps Windows from deleting it",
                ArchitectureRules::openFilesShareDeletion,
                List.of("OpensFiles.stream", "NeedsPosix.map")));
        checks.add(new Check(
                "no cycles between packages",
                ArchitectureRules::noCycles,
                List.of("broker.quota.Quota", "broker.http.Page")));
        checks.add(new Check(
                "no cycles inside broker.replica",
                rules -> rules.noCyclesInside("broker.replica"),
                List.of("broker.replica.Leader", "broker.replica.Follower")));
        checks.add(new Check(
                "only the client uses Apache's non-public classes",
                ArchitectureRules::apacheInternalsStayInTheClient,
                List.of("tools.KnowsApacheInternals")));
        return List.copyOf(checks);
    }

    private static void addDependencyCheck(List<Check> checks, String module, String violator) {
        checks.add(new Check(
                module + " depends only on " + ArchitectureRules.ALLOWED_DEPENDENCIES.get(module),
                rules -> rules.moduleDependencies(module),
                List.of(violator)));
    }
}
