package io.odradek.broker.replica.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.partition.ProducerState;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Who may write in transactions to a partition that this broker leads: whose transaction is open in
 * its log, and of whom the coordinator says that the partition belongs to it. Without that question
 * a record that comes after its transaction's end would open another, which nobody ends. Confined to
 * the partition's shard.
 */
final class PartitionTransactions {
    private record Waiting(TransactionalWriter writer, Consumer<ErrorCode> then) {}

    /** What one producer waits for, in the order in which it came. */
    private static final class Question {
        final Deque<Waiting> waiting = new ArrayDeque<>(1);

        /** A marker came since it was asked. */
        boolean outdated;
    }

    private final PartitionAccess partition;
    private final Shard shard;
    private final TransactionCheck check;
    private final RecordBatchView view = new RecordBatchView();
    private final Map<Long, Question> questions = new HashMap<>(0);

    /** When the open transactions of this leadership began, by producer. */
    private final Map<Long, Long> started = new HashMap<>(0);

    PartitionTransactions(PartitionAccess partition, Shard shard, TransactionCheck check) {
        this.partition = partition;
        this.shard = shard;
        this.check = check;
    }

    /** Whether records belong to a transaction or come from a producer with an open one, and so must be {@link #admit admitted}. */
    boolean concern(ByteBuffer records) {
        return records.remaining() >= BatchFormat.RECORDS
                && view.wrap(records, records.position()).magic() == BatchFormat.CURRENT_MAGIC
                && view.hasProducerId()
                && (view.isTransactional() || (!started.isEmpty() && hasOpenTransaction(view.producerId())));
    }

    private boolean hasOpenTransaction(long producerId) {
        @Nullable ProducerState known = partition.log().producer(producerId);
        return known != null && known.isInTransaction();
    }

    /**
     * Runs {@code write} once the producer of the item's records may write, or answers why it may
     * not. Returns false if that has to wait: then it is told later that the records were taken.
     */
    boolean admit(AppendBatch batch, AppendBatch.Item item, Runnable write) {
        view.wrap(item.records(), item.records().position());
        if (!view.isTransactional()) {
            batch.answer(
                    item.index(),
                    AppendAnswer.refused(
                            ErrorCode.INVALID_TXN_STATE,
                            "The batch is not transactional, but its producer has an open transaction.",
                            -1,
                            -1));
            return true;
        }
        Applicant applicant = new Applicant(batch, item, write);
        enter(new TransactionalWriter(batch.client(), view.producerId(), view.producerEpoch()), applicant);
        applicant.waits = !applicant.answered;
        return applicant.answered;
    }

    /** One partition's part of a produce request. */
    private final class Applicant implements Consumer<ErrorCode> {
        private final AppendBatch batch;
        private final AppendBatch.Item item;
        private final Runnable write;
        private boolean answered;
        private boolean waits;

        Applicant(AppendBatch batch, AppendBatch.Item item, Runnable write) {
            this.batch = batch;
            this.item = item;
            this.write = write;
        }

        @Override
        public void accept(ErrorCode error) {
            answered = true;
            if (error == ErrorCode.NONE) {
                write.run();
            } else {
                batch.answer(item.index(), refusal(error));
            }
            if (waits) {
                batch.taken(1);
                batch.startTimer(shard);
            }
        }
    }

    /** As a producer expects it: what passes is an error that it tries again after. */
    private AppendAnswer refusal(ErrorCode error) {
        int leader = partition.replica().leader();
        int epoch = partition.replica().leaderEpoch();
        return switch (error) {
            case CONCURRENT_TRANSACTIONS, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR ->
                AppendAnswer.refused(
                        ErrorCode.NOT_ENOUGH_REPLICAS,
                        "The transaction's coordinator cannot say yet whether the partition belongs to it: " + error,
                        leader,
                        epoch);
            case PRODUCER_FENCED ->
                AppendAnswer.refused(
                        ErrorCode.INVALID_PRODUCER_EPOCH,
                        "A newer producer has taken over the transactional id.",
                        leader,
                        epoch);
            case INVALID_TXN_STATE, TRANSACTION_ABORTABLE ->
                AppendAnswer.refused(
                        error, "The partition is not in an open transaction of the producer.", leader, epoch);
            default -> AppendAnswer.refused(error, null, leader, epoch);
        };
    }

    /**
     * Whether the producer may write; answered at once where its transaction is open, and always so
     * that nothing has happened to the partition in between.
     */
    void enter(TransactionalWriter writer, Consumer<ErrorCode> then) {
        long producerId = writer.producerId();
        @Nullable Question asked = questions.get(producerId);
        if (asked != null) {
            asked.waiting.add(new Waiting(writer, then));
            return;
        }
        @Nullable ProducerState known = partition.log().producer(producerId);
        if (known != null && known.isInTransaction() && known.epoch() == writer.producerEpoch()) {
            then.accept(ErrorCode.NONE);
        } else if (writer.client() == null) {
            then.accept(ErrorCode.INVALID_TXN_STATE);
        } else {
            Question question = new Question();
            question.waiting.add(new Waiting(writer, then));
            questions.put(producerId, question);
            ask(question, writer, writer.client());
        }
    }

    private void ask(Question question, TransactionalWriter writer, TransactionalClient client) {
        question.outdated = false;
        check.ask(
                client,
                writer,
                partition.topic(),
                partition.key().partition(),
                verdict -> answered(question, writer, client, verdict));
    }

    @SuppressWarnings("ReferenceEquality") // Asks for this very question.
    private void answered(
            Question question,
            TransactionalWriter writer,
            TransactionalClient client,
            TransactionCheck.Verdict verdict) {
        if (questions.get(writer.producerId()) != question) {
            return; // Somebody else leads, and who waited knows.
        }
        if (question.outdated && verdict.error() == ErrorCode.NONE) {
            ask(question, writer, client);
            return;
        }
        questions.remove(writer.producerId());
        if (verdict.error() == ErrorCode.NONE) {
            started.put(writer.producerId(), verdict.startedMs());
        }
        for (Waiting one : question.waiting) {
            if (one.writer.producerEpoch() == writer.producerEpoch()) {
                one.then.accept(verdict.error());
            } else {
                enter(one.writer, one.then);
            }
        }
    }

    /** Whether a marker is to be left out, for what it ends has ended. */
    boolean isLate(EndMarker marker) {
        @Nullable ProducerState known = partition.log().producer(marker.producerId());
        return known != null && marker.isLate(known, started.getOrDefault(marker.producerId(), -1L));
    }

    /** A producer's transaction has its marker. */
    void ended(long producerId) {
        started.remove(producerId);
        @Nullable Question asked = questions.get(producerId);
        if (asked != null) {
            asked.outdated = true;
        }
    }

    void roleEnded() {
        started.clear();
        List<Question> all = List.copyOf(questions.values());
        questions.clear();
        all.forEach(
                question -> question.waiting.forEach(waiting -> waiting.then.accept(ErrorCode.NOT_LEADER_OR_FOLLOWER)));
    }
}
