package io.odradek.tools.balance.run;

import java.util.List;

/** Entries in the one order that all readers see. Of old entries only the latest of each key is kept. */
public interface BalanceJournalLog {
    record Entry(String key, String json) {}

    void append(Entry entry);

    /** What was appended, by anybody, since the last call. */
    List<Entry> poll();
}
