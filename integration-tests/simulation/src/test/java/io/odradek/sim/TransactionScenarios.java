package io.odradek.sim;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.sim.client.CommittedReader;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TransactionAttempt;
import io.odradek.wire.message.AddPartitionsToTxnRequest;
import io.odradek.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.odradek.wire.message.AddPartitionsToTxnResponse;
import io.odradek.wire.message.EndTxnRequest;
import io.odradek.wire.message.EndTxnResponse;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The scenarios of {@link PlantedBugsTest} for transactions. Coordinator and leader differ, so that their requests cross the network. */
final class TransactionScenarios {
    private static final int COORDINATOR = 1;
    private static final int LEADER = 2;
    private static final int FOLLOWER = 3;
    private static final String ID = "x";
    private static final SimPartition AT = new SimPartition(TransactionWorkload.TOPIC, 0);

    private final CheckedCluster cluster;
    private final List<TransactionAttempt> attempts = new ArrayList<>();
    private final boolean kip890;
    private final long producerId;
    private short epoch;
    private int sequence;

    static void abortThenCommit(CheckedCluster cluster) {
        var script = new TransactionScenarios(cluster, true);
        script.write();
        script.end(false);
        script.commitAnotherAndCheck();
    }

    /** A write of an aborted transaction arrives after its marker. Before KIP-890, it still has the current epoch. */
    static void lateWrite(CheckedCluster cluster) {
        var script = new TransactionScenarios(cluster, false);
        script.write();
        script.end(false);
        script.awaitMarker();
        if (CheckedCluster.errorCode(cluster.call(LEADER, script.nextRecord(), 11, ProduceResponse.class)) != 0) {
            script.sequence--;
        }
        script.commitAnotherAndCheck();
    }

    /** The leader rejects the abort marker while its ISR is too small. */
    static void rejectedMarker(CheckedCluster cluster) {
        var script = new TransactionScenarios(cluster, false);
        script.write();
        cluster.kill(FOLLOWER);
        cluster.world.run(100);
        script.end(false);
        cluster.world.run(500);
        cluster.recover();
        script.commitAnotherAndCheck();
    }

    /** After a controlled shutdown, no recovery rebuilds the index of aborted transactions. */
    static void powerCutAfterAbortAndShutdown(CheckedCluster cluster) {
        var script = new TransactionScenarios(cluster.with("log.roll.ms", 100), true);
        for (boolean commit : List.of(false, true)) {
            script.write();
            script.end(commit);
            cluster.world.run(500);
        }
        cluster.stop(FOLLOWER);
        cluster.stop(LEADER);
        cluster.cutPower(List.of(cluster.broker(LEADER), cluster.broker(FOLLOWER)));
        cluster.recover();
        script.check();
    }

    static void coordinatorLosesPower(CheckedCluster cluster) {
        abortThenCommit(cluster.with("log.journal.bytes", 0));
        cluster.cutPower(List.of(cluster.broker(COORDINATOR)));
    }

    private TransactionScenarios(CheckedCluster cluster, boolean kip890) {
        this.cluster = cluster;
        this.kip890 = kip890;
        cluster.with("transaction.state.log.num.partitions", 1).start(LEADER);
        cluster.createTopic("__transaction_state", Map.of("cleanup.policy", "compact"), COORDINATOR);
        cluster.createTopic(AT.topic(), Map.of("min.insync.replicas", "2"), LEADER, FOLLOWER);
        var request = InitProducerIdRequest.builder()
                .transactionalId(ID)
                .transactionTimeoutMs(600_000)
                .build();
        var response =
                cluster.retry(COORDINATOR, request, 4, InitProducerIdResponse.class, InitProducerIdResponse::errorCode);
        this.producerId = response.producerId();
        this.epoch = response.producerEpoch();
    }

    /** Begins a transaction with one record. */
    private void write() {
        attempts.add(new TransactionAttempt(attempts.size() + 1));
        if (!kip890) {
            var request = AddPartitionsToTxnRequest.builder()
                    .v3AndBelowTransactionalId(ID)
                    .v3AndBelowProducerId(producerId)
                    .v3AndBelowProducerEpoch(epoch)
                    .v3AndBelowTopics(List.of(new AddPartitionsToTxnTopic(AT.topic(), List.of(0))))
                    .build();
            cluster.retry(
                    COORDINATOR,
                    request,
                    3,
                    AddPartitionsToTxnResponse.class,
                    response -> response.resultsByTopicV3AndBelow()
                            .getFirst()
                            .resultsByPartition()
                            .getFirst()
                            .partitionErrorCode());
        }
        cluster.retry(LEADER, nextRecord(), kip890 ? 12 : 11, ProduceResponse.class, CheckedCluster::errorCode);
    }

    private ProduceRequest nextRecord() {
        var record = new RecordId(attempts.size(), sequence);
        attempts.getLast().wrote(record, AT);
        BatchBuilder batch =
                new BatchBuilder().producer(producerId, epoch, sequence++).transactional();
        return cluster.produceRequest(AT, batch, record)
                .transactionalId(ID)
                .acks((short) -1)
                .build();
    }

    private void end(boolean commit) {
        var request = new EndTxnRequest(ID, producerId, epoch, commit);
        var response =
                cluster.retry(COORDINATOR, request, kip890 ? 5 : 4, EndTxnResponse.class, EndTxnResponse::errorCode);
        attempts.getLast().outcome(commit ? TransactionAttempt.Outcome.COMMITTED : TransactionAttempt.Outcome.ABORTED);
        if (kip890) {
            epoch = response.producerEpoch();
            sequence = 0;
        }
    }

    private void awaitMarker() {
        cluster.world.await(
                "every transaction is decided",
                () -> cluster.replicas(LEADER, AT.topic())
                        .anyMatch(replica -> replica.log().firstUnstableOffset() < 0));
    }

    private void commitAnotherAndCheck() {
        write();
        end(true);
        check();
    }

    private void check() {
        var reader = new CommittedReader(cluster.client(), cluster.world, AT);
        reader.begin();
        cluster.world.await("every transaction is decided", reader::isAtEnd);
        attempts.forEach(attempt -> TransactionWorkload.check(attempt, Map.of(AT, reader.seen())));
    }
}
