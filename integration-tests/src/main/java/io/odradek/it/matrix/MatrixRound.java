package io.odradek.it.matrix;

import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.matrix.ClientResult.Column;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs several clients through the steps in parallel, sharing one node kill. A client that fails a step drops out, and
 * the others continue. Confined to its caller's thread; each step of each client runs on its own thread.
 */
final class MatrixRound {
    private static final Duration IN_SYNC = Duration.ofSeconds(60);

    private final ProcessCluster cluster;
    private final ClientLauncher launcher;
    private final Map<ClientScenario, ClientResult> trials = new ConcurrentHashMap<>();

    MatrixRound(ProcessCluster cluster, ClientLauncher launcher) {
        this.cluster = cluster;
        this.launcher = launcher;
    }

    void run(List<ClientResult> results) throws InterruptedException, ExecutionException {
        var all = new ArrayList<ClientScenario>();
        try {
            for (ClientResult result : results) {
                var scenario = new ClientScenario(result.client(), result, launcher);
                for (String topic : topics(scenario)) {
                    cluster.createTopic(topic, ClientScenario.PARTITIONS, 3, Map.of());
                }
                all.add(scenario);
                trials.put(scenario, result);
            }
            step("produce", Column.PRODUCE, ClientScenario::produce);
            step("consume", Column.CONSUME, ClientScenario::consume);
            step("group", Column.GROUP, ClientScenario::rebalance);
            if (!trials.isEmpty()) {
                NodeProcess lost = beginTransactions();
                MatrixReport.log("kill -9 of node " + lost.id());
                lost.kill();
                step("failover", Column.FAILOVER, ClientScenario::awaitProgress);
                transact("", TransactionScenario::awaitProgress);
                restart(lost);
                step("return", Column.FAILOVER, ClientScenario::awaitProgress);
                transact("", TransactionScenario::awaitProgress);
            }
            step("finish", Column.PRODUCE, ClientScenario::endProducing);
            transact("finish", TransactionScenario::end);
            step("judge", Column.CONSUME, trial -> trial.verify(cluster));
            transact("judge", trial -> trial.verify(cluster));
        } finally {
            all.forEach(ClientScenario::close);
        }
    }

    private static List<String> topics(ClientScenario scenario) {
        return Stream.concat(
                        Stream.of(scenario.topic()), scenario.transactions().map(TransactionScenario::topic).stream())
                .toList();
    }

    private void transact(String name, Consumer<TransactionScenario> step) throws InterruptedException {
        step(
                ("transact " + name).strip(),
                Column.TRANSACTIONS,
                trial -> trial.transactions().ifPresent(step));
    }

    /**
     * Starts the transactions and returns the node to kill, which coordinates all of them and leads a partition of
     * every topic.
     */
    private NodeProcess beginTransactions() throws InterruptedException {
        if (trials.keySet().stream().allMatch(trial -> trial.transactions().isEmpty())) {
            return leadersOfAll().findFirst().orElseThrow();
        }
        var coordinators = TransactionCoordinators.of(cluster);
        NodeProcess node = leadersOfAll()
                .filter(n -> coordinators.has(n.id()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no node leads a partition of every topic"));
        step(
                "transact",
                Column.TRANSACTIONS,
                trial -> trial.transactions()
                        .ifPresent(transactions -> transactions.begin(coordinators.idFor(node.id(), trial.topic()))));
        return node;
    }

    private Stream<NodeProcess> leadersOfAll() {
        var led = trials.keySet().stream()
                .flatMap(trial -> topics(trial).stream())
                .map(topic -> Set.copyOf(cluster.leaders(topic).values()))
                .toList();
        return cluster.brokers().stream().filter(node -> led.stream().allMatch(leaders -> leaders.contains(node.id())));
    }

    private void restart(NodeProcess lost) {
        lost.start();
        cluster.awaitWhole();
        trials.keySet().forEach(trial -> cluster.awaitInSync(trial.topic(), 3, IN_SYNC));
    }

    private void step(String name, Column column, Consumer<ClientScenario> step) throws InterruptedException {
        long start = System.nanoTime();
        var running = new HashMap<ClientScenario, Future<?>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            trials.keySet().forEach(t -> running.put(t, threads.submit(() -> step.accept(t))));
        }
        for (var entry : running.entrySet()) {
            try {
                entry.getValue().get();
            } catch (ExecutionException e) {
                ClientScenario scenario = entry.getKey();
                ClientResult result = trials.remove(scenario);
                if (result != null) {
                    result.stepIncomplete(column, name + ": " + e.getCause());
                }
                MatrixReport.log(scenario.client().name() + " failed at " + name + ": " + e.getCause());
                scenario.close();
            }
        }
        MatrixReport.log("%-8s %.1f s".formatted(name, (System.nanoTime() - start) / 1e9));
    }
}
