package io.odradek.tools.log;

import io.odradek.log.batch.LogRecord;

/** Formats a record's key and value as {@code key: ... payload: ...}, with a leading space. */
sealed interface PayloadText permits PlainText, CoordinatorText, KraftRecordText {
    String of(LogRecord record);
}
