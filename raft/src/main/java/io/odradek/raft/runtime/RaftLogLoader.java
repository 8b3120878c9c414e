package io.odradek.raft.runtime;

import io.odradek.raft.Entry;
import io.odradek.raft.RaftConfig;
import io.odradek.raft.core.RaftLog;
import io.odradek.raft.core.VoterHistory;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.quorum.VoterSetFormat;
import io.odradek.raft.store.LogVisitor;
import io.odradek.raft.store.RaftStore;
import java.io.IOException;
import java.util.TreeMap;

/** Builds a node's in-memory log and voter history from the entries that the store reads at startup. */
final class RaftLogLoader implements LogVisitor {

    private final RaftConfig config;
    private final RaftLog log;
    private final boolean staticQuorum;
    private final TreeMap<Long, VoterSet> sets = new TreeMap<>();

    /** The log contains a voter set. */
    private boolean dynamic;

    /** The log has commands before any directory binding. */
    private boolean predatesDirectoryIds;

    RaftLogLoader(RaftConfig config, RaftLog log) {
        this.config = config;
        this.log = log;
        this.staticQuorum = config.quorum() == RaftConfig.Quorum.STATIC;
    }

    @Override
    public void begin(long baseIndex, int baseTerm) {
        log.reset(baseIndex, baseTerm);
        sets.clear();
        dynamic = false;
        predatesDirectoryIds = false;
    }

    @Override
    public void entry(Entry entry) {
        log.append(entry);
        log.evict(entry.index());
        switch (entry.kind()) {
            case VOTERS -> {
                dynamic = true;
                sets.put(entry.index(), VoterSetFormat.decode(entry.payload()));
            }
            case NO_OP -> {
                if (staticQuorum && entry.payload().length > 0) {
                    sets.put(entry.index(), VoterSetFormat.decode(entry.payload()));
                }
            }
            case COMMAND -> predatesDirectoryIds |= sets.isEmpty();
        }
    }

    /**
     * @throws IOException if the log belongs to a dynamic quorum but a static one is configured
     */
    VoterHistory voters(RaftStore store) throws IOException {
        if (staticQuorum && (dynamic || !store.recoveredVoters().isEmpty())) {
            throw new IOException(("The log in %s belongs to a dynamic quorum, so the voters cannot be configured:"
                            + " remove controller.quorum.voters from the configuration of node %d.")
                    .formatted(config.directory(), config.nodeId()));
        }
        VoterSet configured = new VoterSet(config.voters());
        VoterHistory history = new VoterHistory(configured);
        long snapshot = store.snapshotIndex();
        VoterSet inSnapshot = staticQuorum ? store.recoveredFixedVoters() : store.recoveredVoters();
        if (staticQuorum && (predatesDirectoryIds || snapshot > 0)) {
            history.lived();
        }
        if (staticQuorum) {
            // The log supplies only directory ids; the voters and their addresses are configured.
            sets.replaceAll((_, recorded) -> configured.withDirectoriesOf(recorded));
            inSnapshot = inSnapshot.isEmpty() ? inSnapshot : configured.withDirectoriesOf(inSnapshot);
        }
        sets.headMap(snapshot, true).forEach(history::append);
        if (snapshot > 0) {
            history.snapshot(snapshot, inSnapshot);
        }
        sets.tailMap(snapshot, false).forEach(history::append);
        return history;
    }
}
