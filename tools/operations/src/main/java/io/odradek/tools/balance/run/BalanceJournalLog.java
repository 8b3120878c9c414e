package io.odradek.tools.balance.run;

import java.util.List;

/**
 * The log behind the balancer's journal. All readers see the entries in the same order; of old entries, only the latest
 * per key is retained.
 */
public interface BalanceJournalLog {
    record Entry(String key, String json) {}

    void append(Entry entry);

    /** Returns the entries that any writer has appended since the last call. */
    List<Entry> poll();
}
