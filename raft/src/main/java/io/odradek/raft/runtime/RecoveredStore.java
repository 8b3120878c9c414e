package io.odradek.raft.runtime;

import io.odradek.raft.Entry;
import io.odradek.raft.RaftConfig;
import io.odradek.raft.RaftStatus;
import io.odradek.raft.StateMachine;
import io.odradek.raft.core.RaftLog;
import io.odradek.raft.core.VoterHistory;
import io.odradek.raft.quorum.LogEnd;
import io.odradek.raft.runtime.RaftNode.Ground;
import io.odradek.raft.store.CorruptStoreException;
import io.odradek.raft.store.RaftStore;
import io.odradek.raft.store.StoreQuarantine;
import java.io.IOException;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Raft node's store, log and voters as recovered from disk at startup. A corrupt store is quarantined if the other
 * voters can elect a leader without it.
 *
 * @param config includes the voter's directory id
 */
record RecoveredStore(RaftConfig config, RaftStore store, RaftLog log, VoterHistory voters) {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    /** One for the log, one for the vote. */
    private static final int QUARANTINES_MAX = 2;

    /** Blocking. */
    static RecoveredStore open(RaftConfig config, StateMachine machine, Ground context) throws IOException {
        boolean redundant = config.voters().size() >= 3
                || (config.quorum() != RaftConfig.Quorum.STATIC
                        && context.transport().bootstrap().size() >= 2);
        for (int quarantines = 0; ; quarantines++) {
            try {
                return recover(withDirectoryId(config, context), machine, context);
            } catch (CorruptStoreException e) {
                if (!redundant
                        || quarantines == QUARANTINES_MAX
                        || !StoreQuarantine.apply(context.disk(), config.directory(), e, ownsDirectoryId(config))) {
                    throw e;
                }
                LOG.error("Quarantined the log of Raft node {}; check its disk. {}", config.nodeId(), e.finding());
            }
        }
    }

    private static RecoveredStore recover(RaftConfig config, StateMachine machine, Ground context) throws IOException {
        RaftLog log = new RaftLog(0, 0, config.limits().cacheBytes());
        RaftLogLoader loader = new RaftLogLoader(config, log);
        RaftStore store = RaftStore.open(
                context.disk(), config.directory(), config.limits().segmentBytes(), loader);
        VoterHistory voters = loader.voters(store);
        try {
            inspect(store, log.lastIndex(), machine);
        } catch (CorruptStoreException e) {
            store.close();
            throw e;
        }
        LOG.info(
                "Raft node {} recovered term {}, snapshot {} and log {} to {} from {}",
                config.nodeId(),
                store.recoveredTerm(),
                store.snapshotIndex(),
                log.firstIndex(),
                log.lastIndex(),
                config.directory());
        LogEnd lost = store.lostLogEnd();
        if (!lost.equals(LogEnd.EMPTY)) {
            LOG.warn(
                    "Raft node {} copies its log from the leader, and votes only for a log that reaches entry {} of term {}. See 'A damaged metadata log' in docs/operate/repair.md.",
                    config.nodeId(),
                    lost.index(),
                    lost.term());
        }
        return new RecoveredStore(config, store, log, voters);
    }

    private static boolean ownsDirectoryId(RaftConfig config) {
        return config.directoryId().equals(RaftStatus.Voter.NO_DIRECTORY);
    }

    private static void inspect(RaftStore store, long lastIndex, StateMachine machine) throws IOException {
        long index = store.snapshotIndex();
        boolean more = index == 0 || machine.inspect(index, store.readSnapshot(), true);
        while (more && index < lastIndex) {
            index++;
            Entry entry = store.read(index, index, 1).getFirst();
            more = entry.kind() != Entry.Kind.COMMAND || machine.inspect(index, entry.payload(), false);
        }
    }

    /** A static voter's store generates its own directory id unless the configuration has one. */
    private static RaftConfig withDirectoryId(RaftConfig config, Ground context) throws IOException {
        return ownsDirectoryId(config)
                ? config.withDirectoryId(
                        RaftStore.directoryId(context.disk(), config.directory(), () -> randomUuid(context.random())))
                : config;
    }

    /** A random UUID (RFC 9562, version 4). */
    private static UUID randomUuid(RandomGenerator random) {
        return new UUID((random.nextLong() & ~0xf000L) | 0x4000L, (random.nextLong() & ~(3L << 62)) | (1L << 63));
    }
}
