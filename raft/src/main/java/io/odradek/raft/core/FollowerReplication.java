package io.odradek.raft.core;

import io.odradek.raft.Entry;
import io.odradek.raft.RaftMessage.AppendRequest;
import io.odradek.raft.RaftMessage.AppendResponse;
import java.util.List;

/** The follower side of log replication: handles append requests and truncates conflicting entries (Raft §5.3). */
final class FollowerReplication {

    private final RaftState state;

    FollowerReplication(RaftState state) {
        this.state = state;
    }

    /** {@code request} must come from the current term's leader. */
    void onAppend(int from, AppendRequest request) {
        state.leaderCommitIndex = Math.max(state.leaderCommitIndex, request.commitIndex());
        RaftLog log = state.log;
        long previous = request.previousIndex();
        // Entries before the base are committed, and so identical on all nodes.
        boolean matches = previous < log.baseIndex() || log.matches(previous, request.previousTerm());
        if (!matches) {
            reject(from, request);
            return;
        }
        List<Entry> entries = request.entries();
        long last = previous + entries.size();
        appendNew(entries);
        state.verifiedIndex = Math.max(state.verifiedIndex, Math.min(last, log.lastIndex()));
        state.commit(Math.min(request.commitIndex(), state.verifiedIndex));
        if (state.commitIndex >= state.leaderCommitIndex && state.commitIndex > 0) {
            state.diskReplaced = false;
        }
        if (entries.isEmpty()) {
            // A heartbeat is answered immediately, with what is already durable.
            state.send(from, success(state.durableMatch(), request));
        } else {
            state.sendFlushed(from, success(last, request), last);
        }
    }

    /** Keeps matching entries, because requests may be duplicated or reordered. */
    private void appendNew(List<Entry> entries) {
        RaftLog log = state.log;
        int firstNew = 0;
        while (firstNew < entries.size()) {
            Entry entry = entries.get(firstNew);
            if (entry.index() > log.baseIndex() && !log.matches(entry.index(), entry.term())) {
                break;
            }
            firstNew++;
        }
        if (firstNew == entries.size()) {
            return;
        }
        long from = entries.get(firstNew).index();
        if (from <= log.lastIndex()) {
            state.truncateFrom(from);
        }
        state.append(List.copyOf(entries.subList(firstNew, entries.size())));
    }

    private void reject(int from, AppendRequest request) {
        RaftLog log = state.log;
        // The hint skips every entry that this request proves wrong, but never goes below the commit index.
        long hint = log.lastNotAbove(request.previousIndex(), request.previousTerm());
        hint = Math.max(hint, state.commitIndex);
        state.send(
                from, new AppendResponse(state.term, false, hint, log.termAt(hint), request.round(), state.directory));
    }

    private AppendResponse success(long match, AppendRequest request) {
        return new AppendResponse(state.term, true, match, 0, request.round(), state.directory);
    }
}
