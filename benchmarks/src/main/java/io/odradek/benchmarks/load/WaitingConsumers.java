package io.odradek.benchmarks.load;

import io.odradek.it.cluster.ProcessCluster;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.message.FetchRequest;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Simulates idle consumers. Each connection long-polls an empty partition: it sends a fetch, receives an empty response
 * after 500 ms (the client's default wait) and sends the next.
 */
public final class WaitingConsumers implements AutoCloseable {
    private static final short VERSION = 11;
    private static final int WAIT_MS = 500;

    private final List<SocketChannel> connections = new ArrayList<>();
    private final CountDownLatch firstResponses;
    private final AtomicInteger alive;
    private final LongAdder responses = new LongAdder();

    /** Returns once every connection has received a response. */
    public WaitingConsumers(ProcessCluster cluster, String emptyTopic, int count)
            throws IOException, InterruptedException {
        firstResponses = new CountDownLatch(count);
        alive = new AtomicInteger(count);
        List<TopicPartitionInfo> partitions = cluster.partitions(emptyTopic);
        for (int i = 0; i < count; i++) {
            TopicPartitionInfo partition = partitions.get(i % partitions.size());
            var leader = partition.leader();
            var connection = SocketChannel.open(new InetSocketAddress(leader.host(), leader.port()));
            connections.add(connection);
            ByteBuffer request = fetch(emptyTopic, partition.partition());
            Thread.ofVirtual().start(() -> wait(connection, request));
        }
        if (!firstResponses.await(2, TimeUnit.MINUTES)) {
            long silent = firstResponses.getCount();
            close();
            throw new IllegalStateException("%d of %d connections received no response".formatted(silent, count));
        }
    }

    /** Returns the number of fetch responses so far. */
    public long responses() {
        return responses.sum();
    }

    private static ByteBuffer fetch(String topic, int partition) {
        var request = FetchRequest.builder()
                .replicaId(-1)
                .maxWaitMs(WAIT_MS)
                .minBytes(1)
                .maxBytes(1 << 20)
                .sessionId(0)
                .sessionEpoch(-1)
                .topics(List.of(FetchRequest.FetchTopic.builder()
                        .topic(topic)
                        .partitions(List.of(FetchRequest.FetchPartition.builder()
                                .partition(partition)
                                .currentLeaderEpoch(-1)
                                .partitionMaxBytes(1 << 20)
                                .build()))
                        .build()))
                .build();
        return OutFrame.request(0, "waiting", request, VERSION).toBuffer();
    }

    private void wait(SocketChannel connection, ByteBuffer request) {
        ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
        try {
            for (boolean first = true; ; first = false) {
                ByteBuffer sent = request.duplicate();
                while (sent.hasRemaining()) {
                    connection.write(sent);
                }
                fill(connection, length.clear());
                fill(connection, ByteBuffer.allocate(length.getInt(0)));
                responses.increment();
                if (first) {
                    firstResponses.countDown();
                }
            }
        } catch (IOException _) {
            // Closed either by close() or by the broker; close() detects the latter.
            alive.decrementAndGet();
        }
    }

    private static void fill(SocketChannel connection, ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            if (connection.read(buffer) < 0) {
                throw new EOFException();
            }
        }
    }

    /**
     * @throws IllegalStateException if a broker has closed any of the connections
     */
    @Override
    public void close() throws IOException {
        int left = alive.get();
        for (SocketChannel connection : connections) {
            connection.close();
        }
        if (left < connections.size()) {
            throw new IllegalStateException("%d of %d connections were closed by a broker"
                    .formatted(connections.size() - left, connections.size()));
        }
    }
}
