package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.sim.node.BugHooks;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.message.AddPartitionsToTxnRequest;
import io.odradek.wire.message.AddPartitionsToTxnResponse;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.EndTxnRequest;
import io.odradek.wire.message.EndTxnResponse;
import io.odradek.wire.message.FindCoordinatorRequest;
import io.odradek.wire.message.FindCoordinatorResponse;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.ProduceResponse;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Two clusters without faults, the second of which has a mirror of the first. */
final class MirroredPair {
    static final String ORDERS = "orders";

    final SplittableRandom random = new SplittableRandom(1);
    final FaultFreeWorld world = new FaultFreeWorld(random, _ -> {}, BugHooks.NONE);
    final MirrorSite source;
    final MirrorSite copy;
    final MirrorFaults faults;

    MirroredPair(Map<String, String> settings) {
        source = new MirrorSite(world, random.split(), 0, settings);
        copy = new MirrorSite(world, random.split(), 1, settings);
        faults = new MirrorFaults(world, random.split(), source, copy);
        source.awaitInSync();
        copy.awaitInSync();
        source.createTopic(ORDERS, 1, Map.of());
        copy.createMirror(source, Map.of());
    }

    void start() {
        copy.alter(MirrorAction.START, ".*", false);
        copy.awaitCopy(source, ORDERS);
    }

    void stop(UnaryOperator<AlterMirrorsRequest.Builder> options) {
        copy.stop(".*", options);
        copy.awaitState(".*", MirrorState.STOPPED);
    }

    /** Ten records. A refusal counts as a result. */
    static ProduceResponse.PartitionProduceResponse write(MirrorSite site) {
        return site.produce(
                ORDERS,
                0,
                site.batch(10, "key", site.name),
                ErrorCode.POLICY_VIOLATION,
                ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }

    void awaitProblem(String text) {
        copy.await(() -> copy.describe().problems().toString().contains(text)
                ? ""
                : "no problem has '%s': %s".formatted(text, copy.describe()));
    }

    static void assertContains(String expected, @Nullable Object actual) {
        assertTrue(String.valueOf(actual).contains(expected), String.valueOf(actual));
    }

    /** A producer of that cluster, at its coordinator if it has a transactional id. */
    static InitProducerIdResponse newProducer(MirrorSite site, @Nullable String transactionalId) {
        var request = InitProducerIdRequest.builder()
                .transactionalId(transactionalId)
                .transactionTimeoutMs(600_000)
                .build();
        return site.call(
                () -> transactionalId == null ? site.ids.getFirst() : transactionCoordinator(site, transactionalId),
                request,
                4,
                InitProducerIdResponse.class,
                response -> MirrorSite.unless(response.errorCode()));
    }

    static int transactionCoordinator(MirrorSite site, String id) {
        var request = FindCoordinatorRequest.builder().key(id).keyType((byte) 1).build();
        return site.call(request, 3, FindCoordinatorResponse.class, response -> MirrorSite.unless(response.errorCode()))
                .nodeId();
    }

    /** Returns the error of adding the topic's first partition to the producer's transaction. */
    static ErrorCode addToTransaction(MirrorSite site, String id, InitProducerIdResponse producer, String topic) {
        var request = AddPartitionsToTxnRequest.builder()
                .v3AndBelowTransactionalId(id)
                .v3AndBelowProducerId(producer.producerId())
                .v3AndBelowProducerEpoch(producer.producerEpoch())
                .v3AndBelowTopics(List.of(new AddPartitionsToTxnRequest.AddPartitionsToTxnTopic(topic, List.of(0))))
                .build();
        Function<AddPartitionsToTxnResponse, Short> error = response -> response.resultsByTopicV3AndBelow()
                .getFirst()
                .resultsByPartition()
                .getFirst()
                .partitionErrorCode();
        return ErrorCode.forCode(error.apply(site.call(
                () -> transactionCoordinator(site, id),
                request,
                3,
                AddPartitionsToTxnResponse.class,
                response -> MirrorSite.unless(
                        error.apply(response), ErrorCode.POLICY_VIOLATION, ErrorCode.INVALID_PRODUCER_ID_MAPPING))));
    }

    /** Writes one record to each topic in a transaction that stays open. */
    static InitProducerIdResponse beginTransaction(MirrorSite site, String id, String... topics) {
        InitProducerIdResponse producer = newProducer(site, id);
        for (String topic : topics) {
            assertEquals(ErrorCode.NONE, addToTransaction(site, id, producer, topic));
            var batch = site.batch(1, null, id)
                    .producer(producer.producerId(), producer.producerEpoch(), 0)
                    .transactional();
            var _ = site.produce(() -> site.leader(topic, 0), id, (short) -1, topic, 0, batch);
        }
        return producer;
    }

    static void commit(MirrorSite site, String id, InitProducerIdResponse producer) {
        var _ = site.call(
                () -> transactionCoordinator(site, id),
                new EndTxnRequest(id, producer.producerId(), producer.producerEpoch(), true),
                3,
                EndTxnResponse.class,
                response -> MirrorSite.unless(response.errorCode()));
    }

    static void transact(MirrorSite site, String id, String... topics) {
        commit(site, id, beginTransaction(site, id, topics));
    }

    static long committedRecords(MirrorSite site, String topic) {
        return site.read(topic, 0).stream()
                .filter(batch -> !batch.control() && !batch.aborted())
                .mapToLong(batch -> batch.records().size())
                .sum();
    }
}
