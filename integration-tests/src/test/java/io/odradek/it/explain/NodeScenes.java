package io.odradek.it.explain;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.tools.explain.Explainer;
import java.util.List;
import java.util.Map;

/** Nodes that are down or frozen, and whether another may stop. */
record NodeScenes(Stage stage, Actors actors, Judge judge) {

    void healthy() throws Exception {
        stage.topic("calm", 2, 2, 1, 2, 3);
        actors.keepWriting("calm", 100, Map.of());
        actors.member("steady", "calm", Map.of(), (consumer, _) -> consumer.commitSync());
        actors.awaitCommit("steady", "calm", 0, 1);
        Await.until("no finding for the console", Stage.SOON, () -> {
            stage.settle();
            return new Explainer(stage.admin()).cluster().findings().isEmpty();
        });
        judge.ask("Control: a healthy cluster with a producer and a consumer", Expected.nothing());
        judge.ask(
                "Control: all addresses are right",
                Expected.passing("address", "broker 2, and it answers there", ""),
                "--addresses");
    }

    void stopping() throws Exception {
        stage.topic("orders", 2, 2, 1, 2, 3);
        stage.topic("scratch", 1, 1, 3);
        judge.ask(
                "Plan: stop one of three healthy nodes",
                Expected.passing("safe-to-stop", "It is safe to stop node 1", "--node-id=1"),
                "--stop",
                "1");
        judge.ask(
                "Plan: stop two of three",
                Expected.problem("would-block-writes", "orders-0", "fewer nodes", "would-lose-quorum"),
                "--stop",
                "1,2");
        judge.ask(
                "Plan: stop the only replica of a topic",
                Expected.passing("no-redundancy", "scratch-0", "add replicas"),
                "--stop",
                "3");
    }

    void oneDownThenTwo() throws Exception {
        stage.topic("orders", 2, 2, 1, 2, 3);
        stage.topic("pair", 1, 2, 1, 3);
        stage.topic("scratch", 1, 1, 3);
        stage.cluster().node(3).kill();
        stage.awaitIsr("orders", 2);
        judge.ask(
                "A broker is killed",
                Expected.problem("broker-down", "Broker 3 is down", "Start broker 3"),
                "--topic",
                "orders");
        judge.ask(
                "The only replica is on a dead broker",
                Expected.problem("no-leader", "only on broker 3", "Bring back broker 3", "broker-down"),
                "--topic",
                "scratch",
                "--partition",
                "0");
        judge.ask(
                "The ISR is below min.insync.replicas",
                Expected.problem("under-min-isr", "asks for 2", "min.insync.replicas=1", "broker-down"),
                "--topic",
                "pair");
        Await.until(
                "the printed command answers", Stage.SOON, () -> judge.follow().contains("WARNING less-durable"));
        judge.ask(
                "Plan: stop a node while another is down",
                Expected.problem("would-lose-quorum", "1 of 3 voters", "bring node 3 back", "would-block-writes"),
                "--stop",
                "2");
        judge.ask(
                "The quorum is short of one",
                Expected.problem(
                        "quorum-short",
                        "short of controller 3",
                        "Bring back controller 3",
                        "broker-down",
                        "no-leader",
                        "under-min-isr",
                        "leaders-unbalanced"));
        judge.ask(
                "Plan: min.insync.replicas above the ISR",
                Expected.problem("would-block-writes", "would need 3", "back in sync"),
                "--topic",
                "orders",
                "--set",
                "min.insync.replicas=3");
        stage.cluster().node(2).kill();
        judge.ask(
                "The quorum is lost",
                Expected.problem(
                        "quorum-lost",
                        "majority",
                        "Start the controllers",
                        "broker-down",
                        "no-leader",
                        "under-min-isr",
                        "not-learned"));
    }

    void frozen() throws Exception {
        stage.topic("orders", 2, 2, 1, 2, 3);
        NodeProcess node = stage.cluster().activeController();
        node.pause();
        stage.later(node::resume);
        judge.ask(
                "The active controller's node has just frozen (SIGSTOP)",
                Expected.problem("broker-unresponsive", "Broker " + node.id(), "restart it", "quorum-short"));
        Await.until(
                "the same for the console, whose client was connected to it",
                Stage.SOON,
                () -> new Explainer(stage.admin()).cluster().json().contains("broker-unresponsive"));
    }

    void staleSurvivor() throws Exception {
        stage.topic("ledger", 1, 1, 2, 3);
        stage.cluster().node(3).kill();
        stage.awaitIsr("ledger", 1);
        actors.backlog("ledger", 0, 10);
        stage.cluster().node(2).kill();
        stage.cluster().node(3).start();
        stage.awaitIsr("ledger", 0);
        Await.until(
                "broker 3 is back",
                Stage.SOON,
                () -> stage.admin().describeCluster().nodes().get().stream().anyMatch(node -> node.id() == 3));
        judge.ask(
                "The last in-sync replica is dead, and a stale one runs",
                Expected.problem("no-leader", "only on broker 2", "--election-type unclean", "broker-down"),
                "--topic",
                "ledger");
        judge.follow();
        stage.awaitIsr("ledger", 1);
    }

    void unbalanced() throws Exception {
        stage.topic("orders", 6, 2, 2, 1, 3);
        stage.cluster().node(2).stop(Stage.SOON);
        stage.cluster().node(2).start();
        stage.awaitServing();
        stage.awaitIsr("orders", 3);
        judge.ask(
                "A restarted broker leads nothing",
                Expected.passing("leaders-unbalanced", "6 partitions", "--election-type preferred"),
                "--topic",
                "orders");
        judge.follow();
        Await.until(
                "broker 2 leads",
                Stage.SOON,
                () -> stage.cluster().leaders("orders").containsValue(2));
    }

    void large() throws Exception {
        for (int i = 0; i < 20; i++) {
            stage.topic("wide" + i, 500, 1, 3);
        }
        Await.until(
                "all logs exist",
                Stage.SOON.multipliedBy(3),
                () -> stage.admin().describeLogDirs(List.of(3)).allDescriptions().get().values().stream()
                                .flatMap(directories -> directories.values().stream())
                                .flatMap(one -> one.replicaInfos().keySet().stream())
                                .filter(one -> one.topic().startsWith("wide"))
                                .count()
                        == 10_000);
        stage.settle();
        judge.ask("Control: 10,000 healthy partitions", Expected.nothing());
        stage.cluster().node(3).kill();
        stage.cluster().awaitInSync("wide19", 0, Stage.SOON);
        Await.until(
                "broker 3 is fenced",
                Stage.SOON,
                () -> stage.admin().describeCluster().nodes().get().size() == 2);
        judge.ask(
                "10,000 partitions lose their leader",
                Expected.problem(
                        "no-leader", "10,000 partitions", "Bring back broker 3", "broker-down", "quorum-short"));
    }
}
