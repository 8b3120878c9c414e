package io.odradek.it.history;

import static io.odradek.it.history.ReaderHistory.Isolation.READ_COMMITTED;
import static io.odradek.it.history.ReaderHistory.Isolation.READ_UNCOMMITTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.history.Anomaly.Kind;
import io.odradek.it.history.Transaction.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each anomaly is reported with its kind and the offending records, and a correct history has none. */
final class HistoryCheckerTest {
    private final HistoryBuilder history = new HistoryBuilder();

    @Test
    void correctHistoryHasNoAnomalies() {
        history.acknowledged(0, 1, 2).unknown().acknowledged(3).unknown();
        ReaderHistory reader = history.reader(READ_UNCOMMITTED);
        reader.add(history.poll(0, 1));
        reader.add(history.poll(new long[] {2, 3}, new long[] {2, 4}));
        reader.add(history.reset());
        reader.add(history.poll(1, 2));
        history.last(new long[] {0, 1, 2, 3}, new long[] {0, 1, 2, 4});
        assertEquals(List.of(), history.anomalies());
    }

    @Test
    void anUnknownRecordMayBeThereOnce() {
        history.unknown().last(0, 0);
        assertEquals(List.of(), history.anomalies());
    }

    @Test
    void anAcknowledgedRecordThatTheLogWentPastIsLost() {
        history.acknowledged(0, 1).unknown();
        history.last(new long[] {0, 1}, new long[] {0, 2});
        List<Anomaly> found = history.anomalies();
        Anomaly lost = found.stream()
                .filter(a -> a.kind() == Kind.LOST_WRITE)
                .findFirst()
                .orElseThrow();
        assertEquals(1, RecordId.sequence(lost.records().getFirst().value()));
        assertEquals(1, lost.records().getFirst().offset());
        // Another record is at the acknowledged offset.
        assertTrue(history.kinds().contains(Kind.INCONSISTENT_OFFSETS), found::toString);
    }

    @Test
    void anAcknowledgedRecordBeyondTheEndIsUnseen() {
        history.acknowledged(0, 1, 2).last(0, 1);
        assertEquals(List.of(Kind.UNSEEN), history.kinds());
        assertEquals(2, history.anomalies().getFirst().records().getFirst().value());
    }

    @Test
    void aRecordAcknowledgedWithoutAnOffsetMustBeThereToo() {
        history.acknowledged(0, -1).last(0, 0);
        assertEquals(List.of(Kind.LOST_WRITE), history.kinds());
    }

    @Test
    void recordThatWasReadMustRemain() {
        history.acknowledged(0).unknown();
        history.reader(READ_UNCOMMITTED).add(history.poll(0, 1));
        history.last(0, 0);
        assertEquals(List.of(Kind.UNSEEN), history.kinds());
        assertEquals(1, history.anomalies().getFirst().records().getFirst().value());
    }

    @Test
    void aRecordAtTwoOffsetsIsADuplicate() {
        history.acknowledged(0, 1);
        history.last(new long[] {0, 1, 2}, new long[] {0, 1, 1});
        assertEquals(List.of(Kind.DUPLICATE), history.kinds());
        assertEquals(2, history.anomalies().getFirst().records().size());
    }

    @Test
    void recordInFlightWhenItsProducerGaveUpMayBeDuplicated() {
        WriterHistory other = history.writer();
        int expired = other.begin(1);
        int inFlight = other.begin(2);
        other.expired(expired, 3);
        other.acknowledged(inFlight, 2, 4);
        int later = other.begin(5);
        other.acknowledged(later, 3, 6);
        long first = RecordId.of(1, expired);
        long second = RecordId.of(1, inFlight);
        long third = RecordId.of(1, later);
        history.last(new long[] {0, 1, 2, 3}, new long[] {first, second, second, third});
        assertEquals(List.of(), history.anomalies());
        history.last(new long[] {0, 1, 2, 3, 4}, new long[] {first, second, second, third, third});
        assertEquals(List.of(Kind.DUPLICATE), history.kinds());
    }

    @Test
    void recordsOfOneProducerInAnotherOrderThanSentAreReordered() {
        history.unknown().unknown();
        history.last(new long[] {0, 1}, new long[] {1, 0});
        assertEquals(List.of(Kind.REORDERED), history.kinds());
    }

    @Test
    void recordsOfTwoProducersHaveNoOrder() {
        history.acknowledged(1);
        WriterHistory other = history.writer();
        other.acknowledged(other.begin(1), 0, 2);
        history.last(new long[] {0, 1}, new long[] {RecordId.of(1, 0), RecordId.of(0, 0)});
        assertEquals(List.of(), history.anomalies());
    }

    @Test
    void twoRecordsAtOneOffsetAreInconsistent() {
        history.unknown().unknown();
        history.reader(READ_UNCOMMITTED).add(history.poll(0, 0));
        history.reader(READ_UNCOMMITTED).add(history.poll(new long[] {0}, new long[] {1}));
        assertEquals(List.of(Kind.INCONSISTENT_OFFSETS), history.kinds());
        assertEquals(
                List.of("polled by reader-0", "polled by reader-1"),
                history.anomalies().getFirst().records().stream()
                        .map(Observation::by)
                        .toList());
    }

    @Test
    void readerMustNotSkipWithoutASeek() {
        history.acknowledged(0, 1, 2).last(0, 2);
        ReaderHistory reader = history.reader(READ_UNCOMMITTED);
        reader.add(history.poll(0, 0));
        reader.add(history.poll(2, 2));
        assertEquals(List.of(Kind.POLL_SKIP), history.kinds());
    }

    @Test
    void aHoleWithinOnePollIsASkipToo() {
        history.acknowledged(0, 1, 2);
        history.last(new long[] {0, 2}, new long[] {0, 2});
        assertTrue(history.kinds().contains(Kind.POLL_SKIP));
    }

    @Test
    void readerMustNotGoBackWithoutASeek() {
        history.acknowledged(0, 1).last(0, 1);
        ReaderHistory reader = history.reader(READ_UNCOMMITTED);
        reader.add(history.poll(0, 1));
        reader.add(history.poll(1, 1));
        assertEquals(List.of(Kind.NON_MONOTONIC_POLL), history.kinds());
    }

    @Test
    void acknowledgedOffsetsMustRise() {
        history.acknowledged(1, 0);
        assertEquals(List.of(Kind.REORDERED, Kind.NON_MONOTONIC_SEND), history.kinds());
    }

    @Test
    void rejectedRecordMustNotBeRead() {
        history.rejected();
        history.reader(READ_UNCOMMITTED).add(history.poll(0, 0));
        assertEquals(List.of(Kind.ABORTED_READ), history.kinds());
    }

    @Test
    void aReaderOfCommittedRecordsMustNotReadAnAbortedOne() {
        history.inTransaction(0, 0).transaction(Outcome.ABORTED);
        history.reader(READ_UNCOMMITTED).add(history.poll(0, 0));
        assertEquals(List.of(), history.anomalies());
        history.reader(READ_COMMITTED).add(history.poll(0, 0));
        assertEquals(List.of(Kind.ABORTED_READ), history.kinds());
    }

    @Test
    void aReaderOfCommittedRecordsMustNotReadBeforeTheCommit() {
        history.inTransaction(0, 0);
        history.reader(READ_UNCOMMITTED).add(history.poll(0, 0));
        ReaderEvent early = history.poll(0, 0);
        history.transaction(Outcome.COMMITTED);
        history.reader(READ_COMMITTED).add(history.poll(0, 0));
        assertEquals(List.of(), history.anomalies());
        history.reader(READ_COMMITTED).add(early);
        assertEquals(List.of(Kind.PRECOMMITTED_READ), history.kinds());
    }

    @Test
    void markersAndAbortedRecordsMayBeSkipped() {
        history.inTransaction(0, 0).transaction(Outcome.COMMITTED);
        history.inTransaction(1, 2).transaction(Outcome.ABORTED);
        history.inTransaction(2, 4).transaction(Outcome.COMMITTED);
        ReaderHistory reader = history.reader(READ_COMMITTED);
        reader.add(history.poll(new long[] {0, 4}, new long[] {0, 2}));
        assertEquals(List.of(), history.anomalies());
    }

    @Test
    void aCommittedRecordMustNotBeSkipped() {
        history.inTransaction(0, 0).inTransaction(0, 1).inTransaction(0, 2);
        history.transaction(Outcome.COMMITTED);
        ReaderHistory reader = history.reader(READ_COMMITTED);
        reader.add(history.poll(new long[] {0, 2}, new long[] {0, 2}));
        assertEquals(List.of(Kind.POLL_SKIP), history.kinds());
    }

    @Test
    void committedTransactionMustBeComplete() {
        history.inTransaction(0, 0).inTransaction(0, 1).transaction(Outcome.COMMITTED);
        history.last(0, 0);
        assertEquals(List.of(Kind.TORN_TRANSACTION), history.kinds());
        assertEquals(1, history.anomalies().getFirst().records().getFirst().value());
    }

    @Test
    void abortedTransactionMustBeInvisible() {
        history.inTransaction(0, 0).inTransaction(0, 1).transaction(Outcome.ABORTED);
        history.last(new long[0], new long[0]);
        assertEquals(List.of(), history.anomalies());
        history.last(0, 0);
        assertEquals(List.of(Kind.ABORTED_READ), history.kinds());
    }

    @Test
    void transactionOfUnknownOutcomeIsAllOrNothing() {
        history.inTransaction(0, 0).inTransaction(0, 1).transaction(Outcome.UNKNOWN);
        history.last(new long[0], new long[0]);
        assertEquals(List.of(), history.anomalies());
        history.last(0, 1);
        assertEquals(List.of(), history.anomalies());
        history.last(1, 1);
        assertEquals(List.of(Kind.TORN_TRANSACTION), history.kinds());
    }

    @Test
    void aCopyHasEachRecordOnceAndInOrder() {
        long[] originals = {3, 4, 6};
        history.unknown().unknown().unknown().last(0, 2);
        assertEquals(List.of(), history.copyOf(originals, 3, 4, 6).wrongCopies());
        assertEquals(
                List.of(
                        "a copy of offset 4 of originals-0, where a copy of offset 3 was expected",
                        "a copy of offset 3 of originals-0, where a copy of offset 6 was expected"),
                history.copyOf(originals, 4, 3, 6).wrongCopies());
        assertEquals(
                List.of(
                        "a copy of offset 3 of originals-0, where a copy of offset 4 was expected",
                        "1 records of originals-0 from offset 6 on were not copied"),
                history.copyOf(originals, 3, 3, 4).wrongCopies());
    }

    @Test
    void bytesThatNobodySentAreAPhantom() {
        history.last(new long[] {0}, new long[] {RecordId.CORRUPT});
        history.unknown();
        assertEquals(List.of(Kind.PHANTOM), history.kinds());
    }

    @Test
    void aRecordOfAnotherPartitionIsAPhantom() {
        history.unknown();
        var elsewhere = new Partition("t", 1);
        history.reader(READ_UNCOMMITTED)
                .add(new ReaderEvent.Poll(history.tick(), elsewhere, new long[] {0}, new long[] {0}));
        assertEquals(List.of(Kind.PHANTOM), history.kinds());
    }
}
