package io.odradek.broker.app;

import io.odradek.broker.api.ControllerForwarder;
import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.net.Shards;
import io.odradek.log.shard.Shard;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.message.DescribeQuorumRequest;
import io.odradek.wire.message.DescribeQuorumResponse;
import io.odradek.wire.message.DescribeQuorumResponse.ReplicaState;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches each voter's replication progress from the active controller, which alone tracks it. Opens its own connection
 * on first use, because a controller-only node has no other. Thread-safe.
 */
final class VoterStatusClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VoterStatusClient.class);

    /** The first DescribeQuorum version with timestamps. */
    private static final short VERSION = 1;

    /** Longer than an election. */
    private static final long TIMEOUT_MS = 3_000;

    private record Link(Shards loops, ControlTransport transport) {}

    private final Function<Shard, ControlTransport> connect;
    private @Nullable Link link;

    VoterStatusClient(Function<Shard, ControlTransport> connect) {
        this.connect = connect;
    }

    /** Blocks. Returns an empty list if no active controller responds. */
    List<ReplicaState> describeVoters() {
        var request = new DescribeQuorumRequest(List.of());
        try {
            ForwardResponse response = transport()
                    .forward(ControllerForwarder.envelope(request, VERSION).build(), TIMEOUT_MS)
                    .join();
            return response.getErrorCode() != 0
                    ? List.of()
                    : DescribeQuorumResponse.read(
                                    new WireReader(response.getBody().asReadOnlyByteBuffer()), VERSION)
                            .topics()
                            .getFirst()
                            .partitions()
                            .getFirst()
                            .currentVoters();
        } catch (CompletionException e) {
            LOG.debug("Failed to describe the quorum: no active controller responded.", e);
            return List.of();
        }
    }

    private synchronized ControlTransport transport() {
        if (link == null) {
            Shards loops = new Shards(1);
            link = new Link(loops, connect.apply(loops.control()));
        }
        return link.transport;
    }

    @Override
    public synchronized void close() {
        if (link != null) {
            link.transport.close();
            link.loops.close();
        }
    }
}
