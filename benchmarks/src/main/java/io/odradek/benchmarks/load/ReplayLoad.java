package io.odradek.benchmarks.load;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.message.ProduceRequest;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntUnaryOperator;
import java.util.zip.CRC32C;

/**
 * Sends one encoded Produce request with {@code acks=all} again and again from one thread, so that the servers are the limit, and
 * not a client library. Connection i writes to partition i.
 *
 * @param idempotent whether each batch has a producer id and the next sequence number, which costs the client a CRC
 */
public record ReplayLoad(String topic, int connections, int inFlight, int records, int valueBytes, boolean idempotent) {
    private static final short VERSION = 7;
    private static final int CRC_AT = 17;
    private static final int SEQUENCE_AT = 53;

    /**
     * Runs for about this long, waits for all responses, and returns their number.
     *
     * @param leaderPort the loopback port of a partition's leader
     * @param producerIds supplies a new id for each connection
     */
    public long run(IntUnaryOperator leaderPort, Callable<Long> producerIds, Duration duration) throws Exception {
        List<SocketChannel> channels = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            for (int i = 0; i < connections; i++) {
                var channel = SocketChannel.open(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), leaderPort.applyAsInt(i)));
                channels.add(channel);
                channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
                var connection = new Connection(this, channel, i, idempotent ? producerIds.call() : -1);
                channel.register(selector, SelectionKey.OP_READ, connection);
                connection.send(inFlight);
            }
            return pump(selector, System.nanoTime() + duration.toNanos());
        } finally {
            for (SocketChannel channel : channels) {
                channel.close();
            }
        }
    }

    private long pump(Selector selector, long endNanos) throws IOException {
        long acknowledged = 0;
        for (long open = (long) connections * inFlight; open > 0; ) {
            if (selector.select(60_000) == 0) {
                throw new IOException("No response for 60 s");
            }
            for (SelectionKey key : selector.selectedKeys()) {
                var connection = (Connection) key.attachment();
                int done = connection.receive();
                acknowledged += done;
                if (System.nanoTime() < endNanos) {
                    connection.send(done);
                } else {
                    open -= done;
                }
            }
            selector.selectedKeys().clear();
        }
        return acknowledged;
    }

    private static final class Connection {
        private final ReplayLoad load;
        private final SocketChannel channel;
        private final ByteBuffer frame;
        /** The end of the frame. */
        private final ByteBuffer batch;

        private final ByteBuffer out;
        private final ByteBuffer in = ByteBuffer.allocateDirect(4096);
        private int sequence;

        Connection(ReplayLoad load, SocketChannel channel, int partition, long producerId) {
            this.load = load;
            this.channel = channel;
            var builder = load.idempotent ? new BatchBuilder().producer(producerId, (short) 0, 0) : new BatchBuilder();
            for (int i = 0; i < load.records; i++) {
                byte[] value = new byte[load.valueBytes];
                ThreadLocalRandom.current().nextBytes(value);
                builder.add(System.currentTimeMillis(), null, ByteBuffer.wrap(value));
            }
            ByteBuffer built = builder.build();
            var data = new ProduceRequest.PartitionProduceData(partition, new ByteRecords(built.duplicate()));
            var request = ProduceRequest.builder()
                    .acks((short) -1)
                    .timeoutMs(30_000)
                    .topicData(List.of(ProduceRequest.TopicProduceData.builder()
                            .name(load.topic)
                            .partitionData(List.of(data))
                            .build()))
                    .build();
            frame = OutFrame.request(0, "replay", request, VERSION).toBuffer();
            batch = frame.slice(frame.limit() - built.remaining(), built.remaining());
            out = ByteBuffer.allocateDirect(load.inFlight * frame.limit());
        }

        void send(int count) throws IOException {
            out.clear();
            for (int i = 0; i < count; i++, sequence += load.records) {
                if (load.idempotent) {
                    var crc = new CRC32C();
                    crc.update(batch.putInt(SEQUENCE_AT, sequence).duplicate().position(CRC_AT + Integer.BYTES));
                    batch.putInt(CRC_AT, (int) crc.getValue());
                }
                out.put(frame.duplicate());
            }
            out.flip();
            while (out.hasRemaining()) {
                channel.write(out);
            }
        }

        /** Returns the number of complete responses. */
        int receive() throws IOException {
            if (channel.read(in) < 0) {
                throw new EOFException("The server closed the connection");
            }
            // After the length, the correlation id, the topic count, its name, the partition count and the partition.
            int errorAt = 5 * Integer.BYTES + Short.BYTES + load.topic.length();
            int done = 0;
            for (in.flip();
                    in.remaining() >= Integer.BYTES && in.remaining() >= Integer.BYTES + in.getInt(in.position());
                    done++) {
                ErrorCode error = ErrorCode.forCode(in.getShort(in.position() + errorAt));
                if (error != ErrorCode.NONE) {
                    throw new IOException("A request to " + load.topic + " failed with " + error);
                }
                in.position(in.position() + Integer.BYTES + in.getInt(in.position()));
            }
            in.compact();
            return done;
        }
    }
}
