package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Administers a cluster through its dedicated controllers while no broker runs, and then reads their log. */
@ExtendWith(LogTails.class)
@SideBySide
final class BootstrapControllerIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final List<Executable> checks = new ArrayList<>();
    private final Path directory;
    private String controller = "";

    BootstrapControllerIT(@TempDir Path directory) {
        this.directory = directory;
    }

    /** {@code $C} stands for {@code --bootstrap-controller} and its address. */
    private String[] words(String line) {
        return line.replace("$C", "--bootstrap-controller " + controller).split(" ", -1);
    }

    private Command.Result run(String tool, String line) {
        return Command.tool(Distribution.underTest(), "kafka-" + tool + ".sh", words(line))
                .run();
    }

    private void expect(int status, String regex, Command.Result result) {
        checks.add(() -> assertTrue(
                result.status() == status
                        && Pattern.compile(regex)
                                .matcher(result.out() + result.err())
                                .find(),
                () -> "expected %d and /%s/: %s".formatted(status, regex, result)));
    }

    private void succeeds(String tool, String line, String regex) {
        expect(0, regex, run(tool, line));
    }

    private void fails(String tool, String line, String regex) {
        expect(1, regex, run(tool, line));
    }

    private void printsAsApaches(String tool, String apacheClass, String line) {
        Command.Result ours = run(tool, line);
        Command.Result apache = Command.apacheTool(apacheClass, words(line)).run();
        checks.add(() -> assertEquals(apache.ok(), ours.ok()));
    }

    @Test
    void theAdminCommandsWorkWithoutABroker() throws Exception {
        var spec = ClusterSpec.separate("bootstrap-controller", 2, 2)
                .withoutJvmReuse()
                .with(ClusterSpec.Quorum.STANDALONE)
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS");
        try (var cluster = ProcessCluster.start(spec)) {
            List<NodeProcess> controllers = cluster.nodes().stream()
                    .filter(node -> node.config().isController())
                    .toList();
            NodeProcess active = controllers.getFirst();
            int kept = cluster.brokers().getFirst().id();
            int gone = cluster.brokers().getLast().id();
            controller = "127.0.0.1:" + active.config().controllerPort();

            cluster.admin()
                    .createTopics(List.of(new NewTopic("wool", Map.of(0, List.of(kept)))))
                    .all()
                    .get();
            fails("cluster", "cluster-id -C " + cluster.node(kept).config().kafkaAddress(), "is a broker's");
            cluster.node(gone).kill();
            var move = Optional.of(new NewPartitionReassignment(List.of(gone)));
            cluster.admin()
                    .alterPartitionReassignments(Map.of(new TopicPartition("wool", 0), move))
                    .all()
                    .get();
            cluster.node(kept).kill();
            // Until then, having lost every broker, it would hand over to a second voter.
            active.awaitLog("Fenced broker " + kept + ";");

            quorum(cluster, active, controllers.getLast());
            configs(active.id(), controllers.getLast().id(), kept);
            reassignment(kept, gone);
            others(cluster, gone);
            dump(cluster, active);

            active.kill();
            succeeds(
                    "configs",
                    "$C --describe --broker-logger " + controllers.getLast().id(),
                    " audit=ERROR");
            assertAll(checks);
        }
    }

    /** Leaves {@link #controller} at the standby, from which every later command must find the active controller. */
    private void quorum(ProcessCluster cluster, NodeProcess active, NodeProcess added) {
        Await.until(
                "the second controller observes",
                TIMEOUT,
                () -> run("metadata-quorum", "$C describe --replication").out().contains(added.directoryId()));
        succeeds(
                "metadata-quorum",
                "$C --command-config " + added.config().file() + " add-controller",
                "Added controller " + added.id());
        controller = "127.0.0.1:" + added.config().controllerPort();
        expect(
                0,
                "(?s)ClusterId: +%s\nLeaderId: +%d\n".formatted(cluster.clusterId(), active.id()),
                run("metadata-quorum", "$C describe --status"));
        printsAsApaches("cluster", "ClusterTool", "list-endpoints $C");
    }

    private void configs(int active, int standby, int broker) {
        fails(
                "configs",
                "$C --alter --broker %d --add-config cordoned.log.dirs=/typo".formatted(broker),
                "Only its own broker");
        succeeds("configs", "$C --alter --topic wool --add-config retention.ms=77000", "Completed");
        printsAsApaches(
                "configs", "ConfigCommand", "$C --alter --broker " + broker + " --add-config log.retention.ms=88000");
        succeeds("configs", "$C --describe --topic wool", "retention.ms=77000");
        succeeds("configs", "$C --describe --topic silk", "doesn't exist");
        succeeds("configs", "$C --alter --group g --add-config consumer.session.timeout.ms=50000", "Completed");
        succeeds("configs", "$C --describe --group g", "consumer.session.timeout.ms=50000");
        succeeds("configs", "$C --alter --broker-defaults --add-config max.connections=999", "Completed");
        succeeds("configs", "$C --describe --broker-defaults", "max.connections=999");
        succeeds("configs", "$C --describe --all --broker " + standby, " node.id=" + standby + " ");
        succeeds("configs", "$C --alter --broker-logger " + standby + " --add-config audit=ERROR", "Completed");
        succeeds("configs", "$C --describe --broker-logger " + standby, " audit=ERROR");
        succeeds("configs", "$C --describe --broker-logger " + active, " audit=INFO");
        String store = "$C --alter --broker " + broker + " --%s-config listener.name.plaintext.ssl.keystore.location";
        fails("configs", store.formatted("add") + "=/none", "cannot validate");
        succeeds("configs", store.formatted("delete"), "Completed");
        fails("configs", "$C --describe --broker " + broker, "not one of the controllers");
        fails("configs", "$C --describe --entity-type topics", "does not list topics");
        fails("configs", "$C --describe --user anna", "need a broker");
    }

    private void reassignment(int kept, int gone) throws IOException {
        Path plan = Files.writeString(
                directory.resolve("plan.json"),
                "{\"version\":1,\"partitions\":[{\"topic\":\"wool\",\"partition\":0,\"replicas\":[%d]}]}"
                        .formatted(gone));
        succeeds("reassign-partitions", "$C --list", "wool-0: .*adding: " + gone);
        fails("reassign-partitions", "$C --verify --reassignment-json-file " + plan, "can't be used");
        succeeds(
                "reassign-partitions",
                "$C --cancel --reassignment-json-file " + plan,
                "(?s)Successfully cancelled.*throttles on brokers %d,%d.*topic wool".formatted(kept, gone));
        succeeds("reassign-partitions", "$C --list", "No partition reassignments");
    }

    private void others(ProcessCluster cluster, int gone) {
        succeeds("acls", "$C --add --allow-principal User:anna --operation Read --topic wool", "Adding");
        printsAsApaches("acls", "AclCommand", "$C --list");
        succeeds("acls", "$C --list", "User:anna");
        succeeds("features", "$C describe", "metadata.version.*FinalizedVersionLevel: 4");
        succeeds("features", "$C upgrade --feature group.version=1", "group.version");
        succeeds("cluster", "api-versions $C", "DescribeQuorum\\(55\\): 0 to 2");
        succeeds("cluster", "unregister $C --id " + gone, "no longer registered");
        succeeds("cluster", "cluster-id $C", cluster.clusterId());
        fails("leader-election", "$C --election-type preferred --all-topic-partitions", "needs a broker");
        fails("topics", "--list --bootstrap-server " + controller, "is a controller's");
    }

    private void dump(ProcessCluster cluster, NodeProcess node) {
        Command.Result dump = Command.script(
                        cluster.distribution(),
                        "kafka-dump-log.sh",
                        "--cluster-metadata-decoder",
                        "--files",
                        node.config().dataDir().resolve("__cluster_metadata-0").toString())
                .run();
        expect(0, "cause: .*User:ANONYMOUS.*\n.*\"CONFIG_RECORD\".*\"retention.ms\",\"value\":\"77000\"", dump);
        expect(0, "KRaftVoters .*voterId.*voterId", dump);
        expect(0, "UNREGISTER_BROKER_RECORD", dump);
        checks.add(() -> assertEquals("", dump.err()));
        checks.add(() -> assertFalse(dump.out().contains("unknownFields"), dump::out));
    }
}
