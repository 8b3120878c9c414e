package io.odradek.raft.store;

import io.odradek.raft.Entry;

/** Receives the log's entries as recovery reads them, so that the log is read only once. */
public interface LogVisitor {

    /**
     * The log starts after {@code baseIndex}, whose term is {@code baseTerm}. May be called again, which invalidates
     * all earlier entries.
     */
    void begin(long baseIndex, int baseTerm);

    void entry(Entry entry);
}
