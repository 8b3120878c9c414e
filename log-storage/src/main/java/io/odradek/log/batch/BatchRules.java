package io.odradek.log.batch;

import java.util.List;

/**
 * A topic's validation settings for produced batches.
 *
 * @param maxMessageBytes {@code max.message.bytes}: the maximum size of a batch as received
 * @param timestampType {@code message.timestamp.type}
 * @param timestampBeforeMaxMs how far a record's timestamp may be in the past
 * @param timestampAfterMaxMs how far it may be in the future
 * @param keyRequired whether every record needs a key, as in a compacted topic
 * @param deliveryDelayMaxMs how long after its timestamp a record's {@link DeliveryHeader} may make it due. The log would
 *     not keep it for a later time.
 */
public record BatchRules(
        int maxMessageBytes,
        TimestampType timestampType,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        boolean keyRequired,
        long deliveryDelayMaxMs) {

    /** Apache Kafka's defaults. */
    public static final BatchRules DEFAULT = new BatchRules(
            1024 * 1024 + BatchFormat.PREFIX, TimestampType.CREATE_TIME, Long.MAX_VALUE, 3_600_000, false);

    /** Rules that admit any delivery time. */
    public BatchRules(
            int maxMessageBytes,
            TimestampType timestampType,
            long timestampBeforeMaxMs,
            long timestampAfterMaxMs,
            boolean keyRequired) {
        this(maxMessageBytes, timestampType, timestampBeforeMaxMs, timestampAfterMaxMs, keyRequired, Long.MAX_VALUE);
    }

    boolean isTooOld(long timestamp, long nowMs) {
        return timestamp != BatchFormat.NO_TIMESTAMP && nowMs - timestamp > timestampBeforeMaxMs;
    }

    boolean isTooNew(long timestamp, long nowMs) {
        return timestamp != BatchFormat.NO_TIMESTAMP && timestamp - nowMs > timestampAfterMaxMs;
    }

    boolean refusesTimestamp(long timestamp, long nowMs) {
        return timestampType == TimestampType.CREATE_TIME && (isTooOld(timestamp, nowMs) || isTooNew(timestamp, nowMs));
    }

    /** @param records the indexes of the records with such timestamps, if they are known */
    BatchProblem timestampProblem(long timestamp, long nowMs, List<Integer> records) {
        String limit = isTooOld(timestamp, nowMs)
                ? "message.timestamp.before.max.ms=" + timestampBeforeMaxMs
                : "message.timestamp.after.max.ms=" + timestampAfterMaxMs;
        return new BatchProblem(
                RejectReason.INVALID_TIMESTAMP,
                "Timestamp %d is further from the broker's clock (%d) than %s".formatted(timestamp, nowMs, limit),
                records);
    }

    /** A record that is already due can be delivered at once, however old its timestamp is. */
    boolean refusesDeliveryTime(long deliveryMs, long timestamp, long nowMs) {
        long storedMs = timestampType == TimestampType.CREATE_TIME && timestamp >= 0 ? timestamp : nowMs;
        return deliveryMs > nowMs && deliveryMs - storedMs > deliveryDelayMaxMs;
    }

    BatchProblem deliveryTimeProblem(long deliveryMs, List<Integer> records) {
        return new BatchProblem(
                RejectReason.INVALID_RECORD,
                ("The header %s=%d is more than delivery.time.max.ms=%d after the record's timestamp, so the record could be"
                                + " deleted before it is due; raise that config of the topic")
                        .formatted(DeliveryHeader.NAME, deliveryMs, deliveryDelayMaxMs),
                records);
    }

    public BatchRules withMaxMessageBytes(int bytes) {
        return new BatchRules(
                bytes, timestampType, timestampBeforeMaxMs, timestampAfterMaxMs, keyRequired, deliveryDelayMaxMs);
    }
}
