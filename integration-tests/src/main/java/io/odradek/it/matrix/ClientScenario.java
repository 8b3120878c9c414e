package io.odradek.it.matrix;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.matrix.ClientResult.Column;
import io.odradek.it.matrix.MatrixClient.Capability;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The steps of one client in a round: a producer that keeps sending, a consumer (the first member of a group, if the
 * client supports groups), and temporarily a second member. Each step returns once the client has completed it, or
 * throws an AssertionError that says what is missing.
 *
 * <p>Confined to the round's thread for this client, except for the producer's feeder thread.
 */
final class ClientScenario implements AutoCloseable {
    static final int PARTITIONS = 3;

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Duration SEND_INTERVAL = Duration.ofMillis(60);

    /** A client that waits for each record may be slower than the feeder, and must not fall a deadline behind. */
    private static final int BACKLOG_MAX = 100;

    private static final Duration SLOW_SEND_INTERVAL = Duration.ofMillis(250);
    private static final String FIRST = "first-member";
    private static final String SECOND = "second-member";

    /** Enough for several records on every lane. */
    private static final int MIN_RECORDS_PER_LANE = 3;

    private final MatrixClient client;
    private final ClientResult result;
    private final ClientLauncher launcher;
    private final String topic;
    private final RecordTracker tracker;
    private volatile boolean feeding = true;
    private final @Nullable TransactionScenario transactions;
    private @Nullable Thread feeder;
    private @Nullable ClientProcess producer;
    private @Nullable ClientProcess first;
    private @Nullable ClientProcess second;

    ClientScenario(MatrixClient client, ClientResult result, ClientLauncher launcher) {
        this.client = client;
        this.result = result;
        this.launcher = launcher;
        this.topic = "matrix-" + client.name() + (result.attempt() == 1 ? "" : "-" + result.attempt());
        this.tracker = new RecordTracker(client.name());
        this.transactions = client.can(Capability.TRANSACTIONS)
                ? new TransactionScenario(client, result, launcher, topic + "-committed")
                : null;
    }

    MatrixClient client() {
        return client;
    }

    String topic() {
        return topic;
    }

    /** The client's transaction scenario, if it supports transactions. */
    Optional<TransactionScenario> transactions() {
        return Optional.ofNullable(transactions);
    }

    void produce() {
        result.tried(Column.PRODUCE);
        ClientProcess program = launcher.producer(client, "producer", topic, "none", tracker::produced);
        producer = program;
        feeder = Thread.ofVirtual().start(() -> feed(program));
        if (client.can(Capability.PER_RECORD_ACKS)) {
            int[] some = new int[RecordTracker.LANES];
            Arrays.fill(some, MIN_RECORDS_PER_LANE);
            await(program, "acknowledged records on every lane", () -> isEveryLane(tracker.lanesAckedAfter(some)));
        }
    }

    private void feed(ClientProcess program) {
        try {
            for (int lane = 0; feeding; lane = (lane + 1) % RecordTracker.LANES) {
                program.sendLine(tracker.next(lane));
                boolean behind = tracker.backlog(client.can(Capability.CONSUME)) > BACKLOG_MAX;
                Thread.sleep(behind ? SLOW_SEND_INTERVAL : SEND_INTERVAL);
            }
        } catch (IOException e) {
            // The program has exited, which the thread that waits for its acknowledgements reports.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void consume() {
        if (!client.can(Capability.CONSUME)) {
            return;
        }
        result.tried(Column.CONSUME);
        first = consumer(FIRST);
        awaitReading(tracker.mark());
    }

    /** A second member joins and both read; then the second leaves, and the first reads all partitions again. */
    void rebalance() {
        if (!client.can(Capability.GROUP)) {
            return;
        }
        result.tried(Column.GROUP);
        ClientProcess joining = consumer(SECOND);
        second = joining;
        await(joining, "records for the second member", () -> tracker.reads(SECOND) > 0);
        int[] joined = tracker.mark();
        await(
                joining,
                "new records for both members",
                () -> tracker.lanesReadAfter(FIRST, joined) > 0 && tracker.lanesReadAfter(SECOND, joined) > 0);
        joining.endInput();
        joining.awaitExit(DEADLINE);
        awaitReading(tracker.mark());
    }

    /** Waits until newly sent records are acknowledged and read on every lane. */
    void awaitProgress() {
        result.tried(Column.FAILOVER);
        int[] mark = tracker.mark();
        if (client.can(Capability.PER_RECORD_ACKS)) {
            await(producer, "new acknowledgements on every lane", () -> isEveryLane(tracker.lanesAckedAfter(mark)));
        }
        if (client.can(Capability.CONSUME)) {
            awaitReading(mark);
        }
    }

    /** Stops the producer, which fails if it gave up on any record. */
    void endProducing() {
        stopFeeding();
        ClientProcess program = ClientProcess.running(producer);
        program.endInput();
        program.awaitExit(DEADLINE);
    }

    /** Compares everything with the log, and stops the consumer. */
    void verify(ProcessCluster cluster) {
        List<List<String>> log = TopicLog.read(cluster, topic, PARTITIONS);
        tracker.producerFaults(log).forEach(f -> result.fault(Column.PRODUCE, f));
        if (tracker.acknowledged() == 0) {
            result.fault(Column.PRODUCE, "nothing was acknowledged");
        }
        if (!client.can(Capability.CONSUME)) {
            return;
        }
        ClientProcess reading = ClientProcess.running(first);
        await(reading, "the rest of the log", () -> tracker.unread(log) == 0);
        reading.endInput();
        reading.awaitExit(DEADLINE);
        tracker.consumerFaults(log).forEach(f -> result.fault(Column.CONSUME, f));
        if (client.can(Capability.GROUP)) {
            checkCommits(cluster, log);
        }
    }

    /** The group was left cleanly, so its committed offsets must equal the log end offsets. */
    private void checkCommits(ProcessCluster cluster, List<List<String>> log) {
        var committed = Await.value(
                "committed offsets of " + topic,
                DEADLINE,
                () -> Optional.of(cluster.admin()
                        .listConsumerGroupOffsets(topic)
                        .partitionsToOffsetAndMetadata()
                        .get()));
        for (int p = 0; p < log.size(); p++) {
            var at = committed.get(new TopicPartition(topic, p));
            long offset = at == null ? 0 : at.offset();
            if (offset != log.get(p).size()) {
                result.fault(
                        Column.GROUP,
                        "committed offset %d of partition %d, which ends at %d"
                                .formatted(offset, p, log.get(p).size()));
            }
        }
    }

    private ClientProcess consumer(String role) {
        return launcher.consumer(client, role, topic, topic, line -> tracker.consumed(role, line));
    }

    private void awaitReading(int[] mark) {
        await(
                first,
                "new records on every lane for the first member",
                () -> isEveryLane(tracker.lanesReadAfter(FIRST, mark)));
    }

    private static boolean isEveryLane(int lanes) {
        return lanes == RecordTracker.LANES;
    }

    private static void await(@Nullable ClientProcess program, String what, Callable<Boolean> condition) {
        ClientProcess.await(program, what, DEADLINE, condition);
    }

    private void stopFeeding() {
        feeding = false;
        if (feeder != null) {
            feeder.interrupt();
        }
    }

    @Override
    public void close() {
        stopFeeding();
        for (ClientProcess program : new ClientProcess[] {producer, first, second}) {
            if (program != null) {
                program.close();
            }
        }
        transactions().ifPresent(TransactionScenario::close);
    }
}
