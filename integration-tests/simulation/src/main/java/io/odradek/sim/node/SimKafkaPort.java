package io.odradek.sim.node;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.ClientSoftware;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.net.handler.TopicPermissions;
import io.odradek.log.shard.Shard;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.net.StreamNetwork.Stream;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.frame.BrokerTokens;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.message.RequestHeader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The Kafka listener of a simulated broker. It exchanges wire frames without their length prefix. To expose use after
 * release, it overwrites a request's bytes as soon as a pooled buffer could be reused: after parsing or, for Produce,
 * once the records have been taken.
 */
final class SimKafkaPort implements StreamNetwork.Acceptor {
    static final String SERVICE = "kafka";
    static final byte POISON = (byte) 0xdb;

    private final HandlerRegistry handlers;
    private final List<Shard> shards;
    private int connections;

    SimKafkaPort(HandlerRegistry handlers, List<Shard> shards) {
        this.handlers = handlers;
        this.shards = shards;
    }

    @Override
    public StreamNetwork.Receiver accept(Stream stream, int fromHost) {
        return new Connection(stream, shards.get(connections++ % shards.size()));
    }

    private final class Connection implements StreamNetwork.Receiver {
        private final Stream stream;
        private final Shard shard;
        private final ArrayDeque<SimRequest> inFlight = new ArrayDeque<>();

        Connection(Stream stream, Shard shard) {
            this.stream = stream;
            this.shard = shard;
        }

        @Override
        public void received(Object message) {
            shard.execute(() -> dispatch((byte[]) message));
        }

        @Override
        public void closed(String reason) {}

        private void dispatch(byte[] frame) {
            ByteBuffer bytes = ByteBuffer.wrap(frame);
            boolean records = bytes.getShort(0) == ApiKey.PRODUCE.id();
            WireReader in = records ? new WireReader(bytes) : WireReader.copying(bytes);
            RequestHeader header = Frames.readRequestHeader(in);
            @Nullable ApiHandler<?> handler = handlers.find(header.requestApiKey());
            short version = header.requestApiVersion();
            if (handler == null || version < handler.minVersion() || version > handler.maxVersion()) {
                stream.close();
                return;
            }
            String client = header.clientId() == null ? "" : header.clientId();
            boolean overtakable = header.overtakable() && handler.key() != ApiKey.FETCH;
            SimRequest request = new SimRequest(this, frame, header.correlationId(), version, overtakable);
            if (!overtakable) {
                inFlight.add(request);
            }
            RequestContext context = new RequestContext(
                    version,
                    client,
                    "sim",
                    AccessControl.principal(client),
                    false,
                    SimHost.LISTENER,
                    shard,
                    ClientSoftware.UNKNOWN,
                    null,
                    TopicPermissions.ALL,
                    null,
                    BrokerTokens.of(header));
            Request body = Frames.readRequestBody(in, header);
            if (!records) {
                request.recordsTaken();
            }
            handle(handler, context, body, request);
        }

        @SuppressWarnings("unchecked") // The API key determines the body's type.
        private <Q extends Request> void handle(
                ApiHandler<Q> handler, RequestContext context, Request body, SimRequest request) {
            handler.handle(context, (Q) body, request);
        }

        void completed(SimRequest request) {
            if (request.overtakable) {
                inFlight.add(request);
            }
            for (SimRequest head = inFlight.peek(); head != null && head.completed; head = inFlight.peek()) {
                inFlight.poll();
                head.writeTo(stream);
            }
        }
    }

    /** An in-flight request. */
    private static final class SimRequest implements Responder {
        private final Connection connection;
        private final byte[] frame;
        private final int correlationId;
        private final short version;
        private final boolean overtakable;
        private boolean responded;
        private boolean completed;
        private Optional<Response> response = Optional.empty();

        SimRequest(Connection connection, byte[] frame, int correlationId, short version, boolean overtakable) {
            this.overtakable = overtakable;
            this.connection = connection;
            this.frame = frame;
            this.correlationId = correlationId;
            this.version = version;
        }

        @Override
        public boolean isAwaited() {
            return !connection.stream.isClosed();
        }

        @Override
        public void recordsTaken() {
            Arrays.fill(frame, POISON);
        }

        @Override
        public void reply(Response result) {
            complete(Optional.of(result));
        }

        @Override
        public void noReply() {
            complete(Optional.empty());
        }

        @Override
        public void close(String reason) {
            complete(Optional.empty());
            connection.stream.close();
        }

        private void complete(Optional<Response> result) {
            if (responded) {
                throw new IllegalStateException("A handler responded twice to one request: " + result);
            }
            responded = true;
            connection.shard.execute(() -> {
                response = result;
                completed = true;
                Arrays.fill(frame, POISON);
                connection.completed(this);
            });
        }

        /** As on a real connection, a read error while sending records closes the connection. */
        void writeTo(Stream stream) {
            try {
                response.ifPresent(result -> stream.send(bytes(OutFrame.response(correlationId, result, version))));
            } catch (UncheckedIOException unreadable) {
                stream.close();
            }
        }
    }

    /** A frame's bytes, without the length prefix. */
    static byte[] bytes(OutFrame frame) {
        ByteBuffer whole = frame.toBuffer();
        byte[] bytes = new byte[whole.remaining() - Integer.BYTES];
        whole.get(whole.position() + Integer.BYTES, bytes);
        return bytes;
    }
}
