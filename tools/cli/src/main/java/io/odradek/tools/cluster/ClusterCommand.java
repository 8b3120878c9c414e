package io.odradek.tools.cluster;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import java.util.Collection;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-cluster.sh}: shows the cluster id and the brokers, and unregisters brokers. */
@Command(
        name = "kafka-cluster.sh",
        description = "Show the cluster id and the brokers, or unregister a broker.",
        subcommands = {
            ClusterCommand.ClusterId.class,
            ClusterCommand.Unregister.class,
            ClusterCommand.UnregisterController.class,
            ClusterCommand.ListEndpoints.class,
            ClusterCommand.ApiVersions.class
        })
public final class ClusterCommand extends Tool {

    public static void main(String[] args) {
        Launcher.runAndExit(new ClusterCommand(), args);
    }

    @Override
    public Integer call() {
        throw usage("A subcommand is required: cluster-id, unregister, unregister-controller, list-endpoints"
                + " or api-versions");
    }

    /** The {@code cluster-id} subcommand. */
    @Command(name = "cluster-id", description = "Show the cluster's id.")
    static final class ClusterId extends Tool {

        @Mixin
        private final ClusterConnection connection = new ClusterConnection();

        @Override
        public Integer call() throws Exception {
            try (Admin admin = Admin.create(connection.properties(out()))) {
                out().println("Cluster ID: "
                        + admin.describeCluster().clusterId().get());
                return 0;
            }
        }
    }

    /** The {@code unregister} subcommand. */
    @Command(name = "unregister", description = "Unregister a broker that is permanently gone.")
    static final class Unregister extends Tool {

        @Mixin
        private final ClusterConnection connection = new ClusterConnection();

        @Option(
                names = {"--id", "-i"},
                required = true,
                paramLabel = "<id>",
                description = "The broker id. Required.")
        private int id;

        @Override
        public Integer call() throws Exception {
            try (Admin admin = Admin.create(connection.properties(out()))) {
                admin.unregisterBroker(id).all().get();
                out().printf("Broker %d is no longer registered.%n", id);
                return 0;
            }
        }
    }

    /** The {@code unregister-controller} subcommand. */
    @Command(
            name = "unregister-controller",
            description = "Unregister an Apache Kafka controller. Odradek's controllers do not register; they"
                    + " are only voters.")
    static final class UnregisterController extends Tool {

        @Mixin
        private final ClusterConnection connection = new ClusterConnection();

        @Option(
                names = {"--id", "-i"},
                required = true,
                paramLabel = "<id>",
                description = "The controller id. Required.")
        private int id;

        @Override
        public Integer call() throws Exception {
            try (Admin admin = Admin.create(connection.properties(out()))) {
                admin.unregisterController(id).all().get();
                out().printf("Controller %d is no longer registered.%n", id);
                return 0;
            }
        }
    }

    /** The {@code list-endpoints} subcommand. */
    @Command(name = "list-endpoints", description = "List the endpoints of the brokers, or of the controllers.")
    static final class ListEndpoints extends Tool {

        @Mixin
        private final ClusterConnection connection = new ClusterConnection();

        @Option(names = "--include-fenced-brokers", description = "Include fenced brokers.")
        private boolean includeFenced;

        @Override
        public Integer call() throws Exception {
            if (includeFenced && connection.usesControllers()) {
                throw new CommandException(
                        "The option --include-fenced-brokers is only supported with --bootstrap-server option");
            }
            try (Admin admin = Admin.create(connection.properties(out()))) {
                var options = new DescribeClusterOptions().includeFencedBrokers(includeFenced);
                Collection<Node> nodes = admin.describeCluster(options).nodes().get();
                (connection.usesControllers() ? EndpointText.controllerLines(nodes) : EndpointText.lines(nodes))
                        .forEach(out()::println);
                return 0;
            }
        }
    }

    /** The {@code api-versions} subcommand. */
    @Command(name = "api-versions", description = "Show the API versions that each broker or controller supports.")
    static final class ApiVersions extends Tool {

        @Mixin
        private final ClusterConnection connection = new ClusterConnection();

        @Override
        public Integer call() throws Exception {
            Properties properties = connection.properties(out());
            return BrokerApiVersionsCommand.print(properties, out());
        }
    }
}
