package io.odradek.broker.replica.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.producer.TransactionVerifier;
import io.odradek.broker.replica.producer.TransactionalClient;
import io.odradek.broker.replica.producer.TransactionalWriter;
import io.odradek.broker.replica.producer.TxnMarkerRequest;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.rules.ReplicationPolicy;
import io.odradek.broker.support.ManualShard;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests which transactional appends a leader accepts, and which markers it skips. */
final class TransactionVerificationGateTest {
    private static final TransactionalClient CLIENT = new TransactionalClient("id", false);

    private final Deque<Consumer<TransactionVerifier.VerificationResult>> verifications = new ArrayDeque<>();
    private final List<String> results = new ArrayList<>();
    private final PartitionLog log;
    private final TransactionVerificationGate transactions;
    private int sequence;

    TransactionVerificationGateTest() throws LogException {
        log = PartitionLog.open(
                new SimDisk(new SplittableRandom(1)), Path.of("/logs/t-0"), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        PartitionReplica replica = new PartitionReplica(
                new ReplicationPolicy(1, Durability.SYNC, 1, 1, false),
                new ShardBrokerView(new ManualShard()),
                new ReplicaLogAdapter(log),
                0);
        transactions = new TransactionVerificationGate(
                new PartitionAccess(new PartitionKey(new UUID(1, 1), 0), "t", replica, log),
                (client, writer, topic, partition, callback) -> verifications.add(callback));
    }

    private void enter(String label, int epoch) {
        transactions.verify(new TransactionalWriter(CLIENT, 7, (short) epoch), error -> {
            results.add(label + " " + error);
            if (error == ErrorCode.NONE) {
                write(epoch);
            }
        });
    }

    private void write(int epoch) {
        ByteBuffer batch = new BatchBuilder()
                .producer(7, (short) epoch, sequence++)
                .transactional()
                .add(1, null, ByteBuffer.allocate(1))
                .build();
        try {
            AppendOutcome outcome = log.appendAsLeader(batch, 1, 0);
            assertTrue(outcome instanceof AppendOutcome.Appended, outcome::toString);
        } catch (LogException e) {
            throw new AssertionError(e);
        }
    }

    private void writeMarker(int epoch) throws LogException {
        log.appendMarker(7, (short) epoch, new TransactionMarker(true, 1), 1, 0);
        transactions.onMarker(7);
    }

    private static TxnMarkerRequest marker(int epoch, int version, long startedMs) {
        return new TxnMarkerRequest(7, (short) epoch, true, 1, version, startedMs, -1);
    }

    @Test
    void firstRecordsOfATransactionWaitForVerificationAndLaterOnesQueueBehindThem() {
        enter("a", 0);
        enter("b", 0);
        assertEquals(List.of(), results);
        assertEquals(1, verifications.size());
        verifications.remove().accept(new TransactionVerifier.VerificationResult(ErrorCode.NONE, 100));
        enter("c", 0);
        assertEquals(List.of("a NONE", "b NONE", "c NONE"), results);
        assertTrue(verifications.isEmpty(), "its transaction is open");
    }

    @Test
    void verificationSentBeforeAMarkerIsRepeatedAfterIt() throws LogException {
        enter("late", 0);
        writeMarker(0);
        verifications.remove().accept(new TransactionVerifier.VerificationResult(ErrorCode.NONE, 100));
        assertEquals(List.of(), results, "its transaction has ended since");
        verifications.remove().accept(new TransactionVerifier.VerificationResult(ErrorCode.TRANSACTION_ABORTABLE, -1));
        assertEquals(List.of("late TRANSACTION_ABORTABLE"), results);
    }

    @Test
    void waitingAppendsFailWhenLeadershipEnds() {
        enter("a", 0);
        transactions.onRoleEnded();
        verifications.remove().accept(new TransactionVerifier.VerificationResult(ErrorCode.NONE, 100));
        assertEquals(List.of("a NOT_LEADER_OR_FOLLOWER"), results);
    }

    @Test
    void duplicateMarkerDoesNotEndTheNextTransaction() throws LogException {
        enter("first", 0);
        verifications.remove().accept(new TransactionVerifier.VerificationResult(ErrorCode.NONE, 100));
        assertFalse(transactions.isLate(marker(0, 1, 100)));
        writeMarker(0);
        enter("second", 0);
        verifications.remove().accept(new TransactionVerifier.VerificationResult(ErrorCode.NONE, 200));
        assertTrue(transactions.isLate(marker(0, 1, 100)));
        assertFalse(transactions.isLate(marker(0, 1, 200)));
        assertFalse(transactions.isLate(marker(0, 1, -1)), "an operator's marker has no start time");
        assertTrue(transactions.isLate(marker(0, 2, 200)), "since KIP-890 a marker has an epoch of its own");
        assertFalse(transactions.isLate(marker(1, 2, 200)));
    }
}
