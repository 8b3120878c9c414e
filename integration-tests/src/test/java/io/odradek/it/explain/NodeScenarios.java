package io.odradek.it.explain;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.tools.explain.Explainer;
import java.util.List;
import java.util.Map;

/** Scenarios for {@code kafka-explain.sh} with nodes that are down or frozen, and with plans to stop a node. */
record NodeScenarios(ExplainFixture fixture, ScenarioClients clients, DiagnosisChecker checker) {

    void healthy() throws Exception {
        fixture.topic("calm", 2, 2, 1, 2, 3);
        clients.keepProducing("calm", 100, Map.of());
        clients.member("steady", "calm", Map.of(), (consumer, _) -> consumer.commitSync());
        clients.awaitCommit("steady", "calm", 0, 1);
        Await.until("no finding for the console", ExplainFixture.TIMEOUT, () -> {
            fixture.awaitBalanced();
            return ExpectedDiagnosis.isQuiet(
                    new Explainer(fixture.admin(), null, fixture.cluster().client(Map.of()))
                            .cluster()
                            .findings());
        });
        checker.check("Control: a healthy cluster with a producer and a consumer", ExpectedDiagnosis.nothing());
        checker.check(
                "Control: all addresses are right",
                ExpectedDiagnosis.passing("address", "broker 2, and it responds there", ""),
                "--addresses");
    }

    void stopping() throws Exception {
        fixture.topic("orders", 2, 2, 1, 2, 3);
        fixture.topic("scratch", 1, 1, 3);
        checker.check(
                "Plan: stop one of three healthy nodes",
                ExpectedDiagnosis.passing("safe-to-stop", "It is safe to stop node 1", "--node-id=1"),
                "--stop",
                "1");
        checker.check(
                "Plan: stop two of three",
                ExpectedDiagnosis.problem("would-block-writes", "orders-0", "fewer nodes", "would-lose-quorum"),
                "--stop",
                "1,2");
        checker.check(
                "Plan: stop the only replica of a topic",
                ExpectedDiagnosis.passing("no-redundancy", "scratch-0", "add replicas"),
                "--stop",
                "3");
    }

    void oneDownThenTwo() throws Exception {
        fixture.topic("orders", 2, 2, 1, 2, 3);
        fixture.topic("pair", 1, 2, 1, 3);
        fixture.topic("scratch", 1, 1, 3);
        fixture.cluster().node(3).kill();
        fixture.awaitIsr("orders", 2);
        checker.check(
                "A broker is killed",
                ExpectedDiagnosis.problem("broker-down", "Broker 3 is down", "Start broker 3"),
                "--topic",
                "orders");
        checker.check(
                "The only replica is on a dead broker",
                ExpectedDiagnosis.problem("no-leader", "only on broker 3", "Bring back broker 3", "broker-down"),
                "--topic",
                "scratch",
                "--partition",
                "0");
        checker.check(
                "The ISR is below min.insync.replicas",
                ExpectedDiagnosis.problem("under-min-isr", "requires 2", "Bring broker 3 back", "broker-down"),
                "--topic",
                "pair");
        checker.check(
                "Plan: stop a node while another is down",
                ExpectedDiagnosis.problem(
                        "would-lose-quorum", "1 of 3 voters", "bring node 3 back", "would-block-writes"),
                "--stop",
                "2");
        checker.check(
                "The quorum is missing one voter",
                ExpectedDiagnosis.problem(
                        "quorum-short",
                        "missing controller 3",
                        "Bring back controller 3",
                        "broker-down",
                        "no-leader",
                        "under-min-isr",
                        "leaders-unbalanced"));
        checker.check(
                "Plan: min.insync.replicas above the ISR",
                ExpectedDiagnosis.problem("would-block-writes", "would need 3", "back in sync"),
                "--topic",
                "orders",
                "--set",
                "min.insync.replicas=3");
        fixture.cluster().node(2).kill();
        checker.check(
                "The quorum is lost",
                ExpectedDiagnosis.problem(
                        "quorum-lost",
                        "majority",
                        "Start the controllers",
                        "broker-down",
                        "no-leader",
                        "under-min-isr",
                        "not-learned"));
    }

    void frozen() throws Exception {
        fixture.topic("orders", 2, 2, 1, 2, 3);
        NodeProcess node = fixture.cluster().activeController();
        node.pause();
        fixture.onScenarioEnd(node::resume);
        checker.check(
                "The active controller's node has just frozen (SIGSTOP)",
                ExpectedDiagnosis.problem(
                        "broker-unresponsive", "Broker " + node.id(), "restart the broker", "quorum-short"));
        Await.until(
                "the same for the console, whose client was connected to it",
                ExplainFixture.TIMEOUT,
                () -> new Explainer(fixture.admin(), null, fixture.cluster().client(Map.of()))
                        .cluster()
                        .json()
                        .contains("broker-unresponsive"));
    }

    void staleSurvivor() throws Exception {
        fixture.topic("ledger", 1, 1, 2, 3);
        fixture.cluster().node(3).kill();
        fixture.awaitIsr("ledger", 1);
        clients.backlog("ledger", 0, 10);
        fixture.cluster().node(2).kill();
        fixture.cluster().node(3).start();
        fixture.awaitIsr("ledger", 0);
        Await.until(
                "broker 3 is back",
                ExplainFixture.TIMEOUT,
                () -> fixture.admin().describeCluster().nodes().get().stream().anyMatch(node -> node.id() == 3));
        checker.check(
                "The last in-sync replica is dead, and a stale one runs",
                ExpectedDiagnosis.problem("no-leader", "only on broker 2", "Bring back broker 2", "broker-down"),
                "--topic",
                "ledger");
        fixture.admin().unregisterBroker(2).all().get();
        checker.check(
                "That broker is given up, and unregistered",
                ExpectedDiagnosis.problem("no-leader", "ledger-0", "--election-type unclean", "broker-unlisted"),
                "--topic",
                "ledger");
        checker.runNextSteps();
        fixture.awaitIsr("ledger", 1);
    }

    void unbalanced() throws Exception {
        fixture.topic("orders", 6, 2, 2, 1, 3);
        fixture.cluster().node(2).stop(ExplainFixture.TIMEOUT);
        fixture.cluster().node(2).start();
        fixture.cluster().awaitWhole();
        fixture.awaitIsr("orders", 3);
        checker.check(
                "A restarted broker leads nothing",
                ExpectedDiagnosis.passing("leaders-unbalanced", "6 partitions", "--election-type preferred"),
                "--topic",
                "orders");
        checker.runNextSteps();
        Await.until(
                "broker 2 leads",
                ExplainFixture.TIMEOUT,
                () -> fixture.cluster().leaders("orders").containsValue(2));
    }

    void large() throws Exception {
        for (int i = 0; i < 20; i++) {
            fixture.topic("wide" + i, 500, 1, 3);
        }
        Await.until(
                "all logs exist",
                ExplainFixture.TIMEOUT.multipliedBy(3),
                () -> fixture.admin().describeLogDirs(List.of(3)).allDescriptions().get().values().stream()
                                .flatMap(directories -> directories.values().stream())
                                .flatMap(one -> one.replicaInfos().keySet().stream())
                                .filter(one -> one.topic().startsWith("wide"))
                                .count()
                        == 10_000);
        fixture.awaitBalanced();
        checker.check("Control: 10,000 healthy partitions", ExpectedDiagnosis.nothing());
        fixture.cluster().node(3).kill();
        fixture.cluster().awaitInSync("wide19", 0, ExplainFixture.TIMEOUT);
        Await.until(
                "broker 3 is fenced",
                ExplainFixture.TIMEOUT,
                () -> fixture.admin().describeCluster().nodes().get().size() == 2);
        checker.check(
                "10,000 partitions lose their leader",
                ExpectedDiagnosis.problem(
                        "no-leader", "10,000 partitions", "Bring back broker 3", "broker-down", "quorum-short"));
    }
}
