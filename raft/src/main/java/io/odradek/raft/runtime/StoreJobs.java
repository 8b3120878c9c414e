package io.odradek.raft.runtime;

import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.store.RaftStore;
import java.util.function.Consumer;

/**
 * Creates the store jobs other than log writes (log reads and snapshot transfer), and feeds their results back to the
 * Raft core.
 */
final class StoreJobs {

    private static final byte[] NO_BYTES = {};

    private StoreJobs() {}

    static RaftStoreExecutor.Job readLog(Output.ReadLog read, long lastIndex, Consumer<Input> step) {
        return store -> {
            var entries = store.read(read.from(), lastIndex, read.bytesMax());
            return () -> step.accept(new Input.LogRead(read.to(), read.from(), entries));
        };
    }

    static RaftStoreExecutor.Job readSnapshot(Output.ReadSnapshot read, Consumer<Input> step) {
        return store -> {
            RaftStore.SnapshotPiece chunk =
                    store.readSnapshotPiece(read.index(), read.term(), read.offset(), read.bytesMax());
            long total = chunk == null ? -1 : chunk.totalBytes();
            byte[] data = chunk == null ? NO_BYTES : chunk.data();
            return () -> step.accept(new Input.SnapshotRead(read.to(), read.index(), read.offset(), total, data));
        };
    }

    static RaftStoreExecutor.Job beginSnapshot() {
        return store -> {
            store.beginSnapshot();
            return RaftStoreExecutor.NO_CALLBACK;
        };
    }

    static RaftStoreExecutor.Job writeSnapshot(Output.WriteSnapshot write) {
        return store -> {
            store.receiveSnapshot(write.offset(), write.data());
            return RaftStoreExecutor.NO_CALLBACK;
        };
    }

    static RaftStoreExecutor.Job finishSnapshot(Output.FinishSnapshot finish, Consumer<Input> step) {
        long index = finish.index();
        int term = finish.term();
        return store -> {
            VoterSet voters = store.finishSnapshot(index, term, finish.voters());
            return () -> step.accept(
                    voters != null
                            ? new Input.SnapshotReceived(index, term, voters.isEmpty() ? finish.voters() : voters)
                            : new Input.SnapshotDamaged(index, term));
        };
    }
}
