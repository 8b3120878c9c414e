package io.odradek.broker.share.rules;

import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.batch.LogRecord;

/** Reads the record header that specifies when a share group may receive the record. */
public final class DeliveryTime {
    public static final String HEADER = DeliveryHeader.NAME;

    /** The delivery time of a record without the header. */
    public static final long IMMEDIATE = DeliveryHeader.NONE;

    private DeliveryTime() {}

    /** In epoch milliseconds. If the header occurs several times, the last one wins. */
    static long of(LogRecord record) {
        return DeliveryHeader.of(record.headers());
    }
}
