package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.ApacheKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Runs the steps of docs/operate/import.md through the shipped scripts. */
public final class TransferSteps {

    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private TransferSteps() {}

    /** Two log directories, and an authorizer for which the test clients are super users. */
    static ClusterSpec spec(String name, int nodes) {
        return ApacheKafka.spec(name, nodes)
                .with("log.dirs", "{dir}/data,{dir}/data2")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS")
                .with("log.cleaner.backoff.ms", "2000");
    }

    static ProcessCluster apache(ClusterSpec spec) {
        return ProcessCluster.laidOut(ApacheKafka.withFastStart(spec), ApacheKafka.distribution());
    }

    static ProcessCluster odradek(ClusterSpec spec) {
        return ProcessCluster.laidOut(spec, Distribution.underTest());
    }

    static void transfer(String verb, ProcessCluster from, ProcessCluster to, String... more) {
        to.nodes().forEach(node -> step(verb, from, node, "--survey").ok());
        List<String> reports = to.nodes().stream()
                .map(node -> step(verb, from, node, more).ok())
                .toList();
        System.out.println(reports.getLast());
        assertEquals(
                1,
                reports.stream()
                        .map(report -> report.lines().findFirst())
                        .distinct()
                        .count(),
                "all nodes print the same fingerprint");
    }

    static Command.Result step(String verb, ProcessCluster from, NodeProcess node, String... more) {
        return Command.tool(
                        Distribution.underTest(),
                        "kafka-storage.sh",
                        arguments(verb, from, node, more).toArray(String[]::new))
                .run();
    }

    static List<String> arguments(String verb, ProcessCluster from, NodeProcess node, String... more) {
        List<String> line = new ArrayList<>(List.of(
                verb,
                "--config",
                node.config().file().toString(),
                "--inventories",
                node.config().dir().resolveSibling("inventories").toString()));
        from.nodes().stream()
                .filter(old -> old.id() == node.id())
                .forEach(
                        old -> line.addAll(List.of("--from", old.config().file().toString())));
        line.addAll(List.of(more));
        return line;
    }

    static void start(ProcessCluster cluster) {
        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitWhole();
        awaitInSync(cluster);
    }

    public static void awaitInSync(ProcessCluster cluster) {
        cluster.awaitInSync(TIMEOUT);
    }

    static void stop(ProcessCluster cluster) {
        cluster.stopAll(TIMEOUT);
    }

    static void verify(ProcessCluster source, ProcessCluster target, String... more) {
        String[] line = Stream.concat(
                        Stream.of(
                                "--source-bootstrap-server",
                                source.bootstrap(),
                                "--target-bootstrap-server",
                                target.bootstrap(),
                                "--same-offsets"),
                        Stream.of(more))
                .toArray(String[]::new);
        System.out.println(Command.script(Distribution.underTest(), "kafka-verify-mirror.sh", line)
                .within(TIMEOUT)
                .run()
                .ok());
    }

    static Map<Path, String> files(ProcessCluster cluster) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        for (NodeProcess node : cluster.nodes()) {
            files.putAll(files(node.config().dir(), true));
        }
        return files;
    }

    /** The checksum of every file and, optionally, its modification time. */
    static Map<Path, String> files(Path root, boolean withModifiedTime) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> tree = Files.walk(root)) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                CRC32C sum = new CRC32C();
                sum.update(Files.readAllBytes(file));
                files.put(
                        file,
                        Files.size(file) + "/" + sum.getValue()
                                + (withModifiedTime ? "/" + Files.getLastModifiedTime(file) : ""));
            }
        }
        return files;
    }

    static void delete(Path root) throws IOException {
        if (Files.exists(root)) {
            try (Stream<Path> tree = Files.walk(root)) {
                for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    /** Adds ACLs, quotas and, optionally, a SCRAM user. */
    static void addAccess(Admin admin, boolean scram) throws Exception {
        admin.createAcls(List.of(
                        new AclBinding(
                                new ResourcePattern(ResourceType.TOPIC, "plain", PatternType.PREFIXED),
                                new AccessControlEntry(
                                        "User:CN=anna, O=shop",
                                        "*",
                                        AclOperation.DESCRIBE_CONFIGS,
                                        AclPermissionType.ALLOW)),
                        new AclBinding(
                                new ResourcePattern(ResourceType.TRANSACTIONAL_ID, "*", PatternType.LITERAL),
                                new AccessControlEntry(
                                        "User:bert", "127.0.0.1", AclOperation.WRITE, AclPermissionType.DENY))))
                .all()
                .get();
        var rate = List.of(
                new ClientQuotaAlteration.Op("producer_byte_rate", 5e8),
                new ClientQuotaAlteration.Op("consumer_byte_rate", 6e8));
        admin.alterClientQuotas(Stream.of(
                                Map.of("user", "anna"),
                                Map.of("user", "CN=bert, O=shop", "client-id", "till"),
                                Collections.<String, String>singletonMap("client-id", null))
                        .map(entity -> new ClientQuotaAlteration(new ClientQuotaEntity(entity), rate))
                        .toList())
                .all()
                .get();
        if (scram) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "anna", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 5000), "secret")))
                    .all()
                    .get();
        }
    }
}
