package io.odradek.testkit.node;

import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.testkit.node.HostedBroker.State;
import io.odradek.testkit.node.config.Arguments;
import io.odradek.testkit.node.config.ClusterSpec;
import io.odradek.testkit.node.config.NodeSettings;
import io.odradek.testkit.node.config.TopicSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Maps the commands of {@link ClusterHost} to the operations of one cluster, and their results to strings. Thread-safe. */
final class Commands {
    private static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
    private static final String BROKER = "broker";

    private final Cluster cluster;
    private final ClusterSpec spec;
    private final Topics topics;
    private final Leaders leaders;

    Commands(Cluster cluster) {
        this.cluster = cluster;
        this.spec = cluster.context().settings().spec();
        ControllerAdmin admin = new ControllerAdmin(cluster);
        this.topics = new Topics(cluster, admin);
        this.leaders = new Leaders(cluster, admin);
    }

    Map<String, String> start() {
        cluster.start();
        topics.createInitial(spec.topics());
        Map<String, String> result = new TreeMap<>();
        result.put(BOOTSTRAP_SERVERS, bootstrapServers());
        result.put("cluster.id", cluster.context().storage().clusterId());
        result.put("directory", cluster.context().storage().root().toString());
        for (HostedBroker broker : cluster.brokers()) {
            result.put("broker." + broker.id() + ".port", Integer.toString(broker.port()));
            if (spec.schemaRegistry()) {
                result.put("broker." + broker.id() + ".registry", broker.registryUrl());
                result.put("broker." + broker.id() + ".proxy", broker.proxyUrl());
            }
        }
        return result;
    }

    Map<String, String> run(String command, Arguments arguments) {
        return switch (command) {
            case "client-config" -> clientConfig(arguments);
            case "topics" -> topics.list();
            case "create-topic" -> done(() -> topics.create(TopicSpec.parse(arguments, spec.brokers())));
            case "leader" -> leader(arguments.text("topic"), arguments.number("partition"));
            case "group-coordinator" -> leader(CoordinatorTopics.GROUPS, groupPartition(arguments));
            case "transaction-coordinator" -> leader(CoordinatorTopics.TRANSACTIONS, transactionPartition(arguments));
            case "move-leader" -> move(arguments.text("topic"), arguments.number("partition"), arguments);
            case "move-group-coordinator" -> move(CoordinatorTopics.GROUPS, groupPartition(arguments), arguments);
            case "move-transaction-coordinator" ->
                move(CoordinatorTopics.TRANSACTIONS, transactionPartition(arguments), arguments);
            case "stop-broker" -> done(() -> cluster.endBroker(arguments.number(BROKER), State.STOPPED));
            case "kill-broker" -> done(() -> cluster.endBroker(arguments.number(BROKER), State.KILLED));
            case "start-broker" -> done(() -> cluster.startBroker(arguments.number(BROKER)));
            case "restart-broker" -> done(() -> restart(arguments.number(BROKER)));
            case "broker-state" -> state(arguments.number(BROKER));
            case "failures" -> failures();
            default ->
                cluster.faults()
                        .run(command, arguments.values())
                        .orElseThrow(() -> new IllegalArgumentException("Unknown command '" + command + "'."));
        };
    }

    private static Map<String, String> done(Runnable action) {
        action.run();
        return Map.of();
    }

    private String bootstrapServers() {
        return cluster.brokers().stream()
                .map(broker -> NodeSettings.HOST + ":" + broker.port())
                .collect(Collectors.joining(","));
    }

    private Map<String, String> clientConfig(Arguments arguments) {
        Map<String, String> config =
                new TreeMap<>(spec.security().clientSettings(arguments.values().get("user")));
        config.put(BOOTSTRAP_SERVERS, bootstrapServers());
        if (spec.schemaRegistry()) {
            config.put(
                    "schema.registry.url",
                    cluster.brokers().stream().map(HostedBroker::registryUrl).collect(Collectors.joining(",")));
            config.putAll(spec.security().serializerSettings(arguments.values().get("user")));
        }
        return config;
    }

    private int groupPartition(Arguments arguments) {
        return topics.coordinatorPartition(CoordinatorTopics.GROUPS, arguments.text("group"));
    }

    private int transactionPartition(Arguments arguments) {
        return topics.coordinatorPartition(CoordinatorTopics.TRANSACTIONS, arguments.text("transactional.id"));
    }

    private Map<String, String> leader(String topic, int partition) {
        return Map.of(BROKER, Integer.toString(leaders.find(topic, partition)));
    }

    private Map<String, String> move(String topic, int partition, Arguments arguments) {
        leaders.move(topic, partition, arguments.number(BROKER));
        return Map.of();
    }

    private void restart(int id) {
        cluster.endBroker(id, State.STOPPED);
        cluster.startBroker(id);
    }

    private Map<String, String> state(int id) {
        State state = cluster.broker(id).state();
        return state == State.FAILED
                ? Map.of("state", state.name(), "failure", cluster.lastFailure(id))
                : Map.of("state", state.name());
    }

    private Map<String, String> failures() {
        List<String> failures = cluster.failures();
        return failures.isEmpty() ? Map.of() : Map.of("failures", String.join("\n", failures));
    }
}
