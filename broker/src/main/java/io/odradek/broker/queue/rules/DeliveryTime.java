package io.odradek.broker.queue.rules;

import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.batch.LogRecord;

/** The header by which a record says when a share group is to get it. */
public final class DeliveryTime {
    public static final String HEADER = DeliveryHeader.NAME;

    /** The time of a record that names none. */
    public static final long IMMEDIATE = DeliveryHeader.NONE;

    private DeliveryTime() {}

    /** In milliseconds since the epoch. Of several such headers the last counts. */
    static long of(LogRecord record) {
        return DeliveryHeader.of(record.headers());
    }
}
