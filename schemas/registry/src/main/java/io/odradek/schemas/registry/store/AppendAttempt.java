package io.odradek.schemas.registry.store;

import io.odradek.common.schemas.SchemaLog;
import io.odradek.schemas.registry.rules.Decision;
import java.util.ArrayList;
import java.util.List;

/**
 * Confined to the store's event loop. One decision at one offset. It may be sent several times, and lands at most once.
 * After a lost response, the records that appear at that offset tell whether it did.
 */
final class AppendAttempt<T> {
    enum Outcome {
        /** The log still ends at the expected offset, as far as this node knows. */
        OPEN,
        STORED,
        /** Another write took the offset. */
        OVERTAKEN,
        /** The response was lost, and compaction has removed the evidence. */
        UNKNOWN
    }

    private final Decision<T> decision;
    private final long offset;
    private boolean responseLost;
    private int equalRecords;
    private boolean sawOtherRecord;

    AppendAttempt(Decision<T> decision, long offset) {
        this.decision = decision;
        this.offset = offset;
    }

    Decision<T> decision() {
        return decision;
    }

    long offset() {
        return offset;
    }

    long endOffset() {
        return offset + decision.records().size();
    }

    List<SchemaLog.Entry> entries() {
        List<SchemaLog.Entry> entries = new ArrayList<>();
        decision.records().forEach(record -> entries.add(new SchemaLog.Entry(offset + entries.size(), record)));
        return entries;
    }

    void onResponseLost() {
        responseLost = true;
    }

    void onApplied(SchemaLog.Entry entry) {
        if (entry.offset() >= endOffset()) {
            return;
        }
        if (entry.record().equals(decision.records().get(Math.toIntExact(entry.offset() - offset)))) {
            equalRecords++;
        } else {
            sawOtherRecord = true;
        }
    }

    /** Equal records from another node count as stored: it made the same decision from the same state. */
    Outcome outcome(long nextOffset) {
        if (nextOffset == offset) {
            return Outcome.OPEN;
        }
        if (!responseLost || sawOtherRecord || nextOffset < endOffset()) {
            return Outcome.OVERTAKEN;
        }
        return equalRecords == decision.records().size() ? Outcome.STORED : Outcome.UNKNOWN;
    }
}
