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
 * Asks the active controller, who alone knows it, how far each voter is. It has a connection of its own from the first question
 * on, for a node that is no broker has none. Thread-safe.
 */
final class VoterStatusClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VoterStatusClient.class);

    /** The first with times. */
    private static final short VERSION = 1;

    /** Longer than an election. */
    private static final long TIMEOUT_MS = 3_000;

    private record Link(Shards loops, ControlTransport transport) {}

    private final Function<Shard, ControlTransport> connect;
    private @Nullable Link link;

    VoterStatusClient(Function<Shard, ControlTransport> connect) {
        this.connect = connect;
    }

    /** None where no active controller answers. Blocks. */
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
            LOG.debug("No active controller tells how far the voters are.", e);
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
