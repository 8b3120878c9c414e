package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/** A blocking Kafka protocol client for one connection. Not thread-safe. */
final class WireClient implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream in;
    private int correlationId;

    WireClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(20_000);
        in = new DataInputStream(socket.getInputStream());
    }

    void send(Request request, int version) throws IOException {
        ByteBuffer frame = OutFrame.request(++correlationId, "test", request, (short) version)
                .toBuffer();
        byte[] bytes = new byte[frame.remaining()];
        frame.get(bytes);
        socket.getOutputStream().write(bytes);
    }

    Response receive(ApiKey key, int version) throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        WireReader reader = new WireReader(ByteBuffer.wrap(frame));
        var _ = Frames.readResponseHeader(reader, key, (short) version);
        return Frames.readResponseBody(reader, key, (short) version);
    }

    <R extends Response> R call(Request request, int version, Class<R> type) throws IOException {
        send(request, version);
        return type.cast(receive(request.apiKey(), version));
    }

    /** Produces one small record with acks=1. */
    void write(UUID topic, int partition) throws IOException {
        BatchBuilder batch = new BatchBuilder();
        batch.add(1000, null, ByteBuffer.allocate(10));
        var records = new ProduceRequest.PartitionProduceData(partition, new ByteRecords(batch.build()));
        var request = new ProduceRequest(
                null, (short) 1, 5000, List.of(new ProduceRequest.TopicProduceData("", topic, List.of(records))));
        ProduceResponse response = call(request, 13, ProduceResponse.class);
        assertEquals(
                0,
                response.responses().getFirst().partitionResponses().getFirst().errorCode());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
