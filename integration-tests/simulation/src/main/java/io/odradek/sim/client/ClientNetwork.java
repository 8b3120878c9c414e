package io.odradek.sim.client;

import io.odradek.raft.sim.SimProcess;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.net.StreamNetwork.Stream;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.frame.OutFrame;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The broker connections of one simulated client. As in Apache's clients, a request timeout closes the connection and
 * fails every request on it.
 */
final class ClientNetwork {
    private final StreamNetwork streams;
    private final int host;
    private final SimProcess process;
    private final Map<Integer, Connection> connections = new HashMap<>();

    ClientNetwork(StreamNetwork streams, int host, SimProcess process) {
        this.streams = streams;
        this.host = host;
        this.process = process;
    }

    /** A request and its callbacks. */
    record Call(Request request, short version, Consumer<Response> onResponse, Consumer<String> failed) {}

    void call(int broker, long timeoutNanos, Call call) {
        Connection connection = connections.get(broker);
        if (connection == null) {
            connection = new Connection(broker);
            connections.put(broker, connection);
            connection.stream = streams.connect(host, process, broker, "kafka", false, connection);
        }
        connection.send(call, timeoutNanos);
    }

    BooleanSupplier connection(int broker) {
        Connection connection = connections.get(broker);
        Stream stream = connection == null ? null : connection.stream;
        return () -> stream != null && stream.isOpenAtBothEnds();
    }

    private final class Connection implements StreamNetwork.Receiver {
        private record Sent(Call call, int correlationId) {}

        private final int broker;
        private final ArrayDeque<Sent> inFlight = new ArrayDeque<>();
        private @Nullable Stream stream;
        private boolean open;
        private boolean closed;
        private int nextId;

        Connection(int broker) {
            this.broker = broker;
        }

        void send(Call call, long timeoutNanos) {
            Sent sent = new Sent(call, nextId++);
            inFlight.add(sent);
            if (open) {
                transmit(sent);
            }
            process.after(timeoutNanos, () -> {
                if (!closed && inFlight.contains(sent)) {
                    end("request timed out");
                }
            });
        }

        private void transmit(Sent sent) {
            Call call = sent.call;
            OutFrame frame = OutFrame.request(sent.correlationId, "sim-" + host, call.request, call.version);
            ByteBuffer whole = frame.toBuffer();
            byte[] bytes = new byte[whole.remaining() - Integer.BYTES];
            whole.get(whole.position() + Integer.BYTES, bytes);
            if (stream != null) {
                stream.send(bytes);
            }
        }

        @Override
        public void opened(Stream there) {
            open = true;
            List.copyOf(inFlight).forEach(this::transmit);
        }

        @Override
        public void received(Object message) {
            Sent sent = inFlight.poll();
            if (closed || sent == null) {
                throw new IllegalStateException("Received a response without a request in flight");
            }
            WireReader in = new WireReader(ByteBuffer.wrap((byte[]) message));
            ApiKey key = sent.call.request.apiKey();
            short version = sent.call.version;
            if (Frames.readResponseHeader(in, key, version).correlationId() != sent.correlationId) {
                throw new IllegalStateException("Received a response out of order");
            }
            sent.call.onResponse.accept(Frames.readResponseBody(in, key, version));
        }

        @Override
        public void closed(String reason) {
            end(reason);
        }

        private void end(String reason) {
            if (closed) {
                return;
            }
            closed = true;
            connections.remove(broker, this);
            if (stream != null) {
                stream.close();
            }
            List<Sent> lost = List.copyOf(inFlight);
            inFlight.clear();
            lost.forEach(sent -> sent.call.failed.accept(reason));
        }
    }
}
