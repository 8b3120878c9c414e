package io.odradek.log.batch;

/** Whether a batch's timestamps were set by the producer or by the broker: {@code message.timestamp.type}. */
public enum TimestampType {
    CREATE_TIME,
    LOG_APPEND_TIME
}
