package io.odradek.it.history;

/**
 * Recognizes duplicates that an idempotent producer causes itself. When a record expires, the producer bumps its epoch
 * and resends its in-flight records for that partition with new sequence numbers. If the first copy was appended, no
 * broker can detect the second as a duplicate (KAFKA-14034). Only records that were in flight at the expiry are
 * tolerated, and only as duplicates.
 */
final class ProducerEpochBump {
    private ProducerEpochBump() {}

    static boolean explainsDuplicate(History history, long value) {
        return history.isWritten(value) && history.writer(value).expiredWhileInFlight(RecordId.sequence(value));
    }
}
