package io.odradek.controller.server;

import io.odradek.controller.image.QuorumActivity;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.runtime.RaftActivity;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the Raft messages that a controller exchanges with the others. Bytes exclude HTTP/2 and TLS framing.
 * Thread-safe.
 */
public final class RaftTraffic {
    private final LongAdder bytesSent = new LongAdder();
    private final LongAdder bytesReceived = new LongAdder();
    private final LongAdder requestsSent = new LongAdder();
    private final LongAdder responsesReceived = new LongAdder();

    void sent(RaftMessage message, int bytes) {
        bytesSent.add(bytes);
        if (!isResponse(message)) {
            requestsSent.increment();
        }
    }

    void received(RaftMessage message, int bytes) {
        bytesReceived.add(bytes);
        if (isResponse(message)) {
            responsesReceived.increment();
        }
    }

    private static boolean isResponse(RaftMessage message) {
        return switch (message) {
            case RaftMessage.VoteResponse _,
                    RaftMessage.AppendResponse _,
                    RaftMessage.SnapshotAck _,
                    RaftMessage.LeaderIs _ -> true;
            case RaftMessage.VoteRequest _,
                    RaftMessage.AppendRequest _,
                    RaftMessage.SnapshotChunk _,
                    RaftMessage.TimeoutNow _ -> false;
        };
    }

    /** Combines these totals with those of the Raft node. */
    public QuorumActivity with(RaftActivity raft) {
        return new QuorumActivity(
                raft.votedFor(),
                raft.appended(),
                raft.fetched(),
                raft.commits(),
                raft.commitNanos(),
                bytesSent.sum(),
                bytesReceived.sum(),
                requestsSent.sum(),
                responsesReceived.sum());
    }
}
