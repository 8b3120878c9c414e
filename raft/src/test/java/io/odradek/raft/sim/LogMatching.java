package io.odradek.raft.sim;

import io.odradek.raft.Entry;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks log matching: if two logs have an entry with the same index and term, they are identical up to it (Raft figure
 * 3). Checked by induction: index and term determine the entry and the term before it.
 */
final class LogMatching implements Checker {

    private record EntryId(long index, int term) {}

    private record Content(int previousTerm, Entry entry) {}

    private final Map<EntryId, Content> seen = new HashMap<>();

    @Override
    public void stepped(int id, RaftCore core, Input input, List<Output> outputs) {
        for (Output output : outputs) {
            if (output instanceof Output.Append(int previousTerm, List<Entry> entries)) {
                int previous = previousTerm;
                for (Entry entry : entries) {
                    check(id, new Content(previous, entry));
                    previous = entry.term();
                }
            }
        }
    }

    private void check(int id, Content content) {
        Entry entry = content.entry;
        Content other = seen.putIfAbsent(new EntryId(entry.index(), entry.term()), content);
        if (other != null && !other.equals(content)) {
            throw new Violation("node %d appends %s where another had %s".formatted(id, content, other));
        }
    }
}
