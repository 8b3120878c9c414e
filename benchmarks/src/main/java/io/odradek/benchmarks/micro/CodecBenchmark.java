package io.odradek.benchmarks.micro;

import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Measures decoding a Produce request with several partitions, and encoding its response. */
@State(Scope.Thread)
public class CodecBenchmark {
    private static final short VERSION = ProduceRequest.MAX_VERSION;
    private static final UUID TOPIC = new UUID(1, 2);

    /** Partitions in the request; 1 KiB of records each. */
    @Param({"1", "100"})
    public int partitions;

    private ByteBuffer request = ByteBuffer.allocate(0);
    private ProduceResponse response = ProduceResponse.builder().build();
    private ByteBuffer responseBuffer = ByteBuffer.allocate(0);

    @Setup
    public void encode() {
        ByteBuffer records = Batches.of(1, 1_000);
        var requestPartitions = new ArrayList<ProduceRequest.PartitionProduceData>();
        var responsePartitions = new ArrayList<ProduceResponse.PartitionProduceResponse>();
        for (int p = 0; p < partitions; p++) {
            requestPartitions.add(new ProduceRequest.PartitionProduceData(p, new ByteRecords(records)));
            responsePartitions.add(ProduceResponse.PartitionProduceResponse.builder()
                    .index(p)
                    .baseOffset(1_000_000L + p)
                    .build());
        }
        var message = ProduceRequest.builder()
                .acks((short) -1)
                .timeoutMs(30_000)
                .topicData(List.of(ProduceRequest.TopicProduceData.builder()
                        .topicId(TOPIC)
                        .partitionData(requestPartitions)
                        .build()))
                .build();
        request = frame(message);
        response = ProduceResponse.builder()
                .responses(List.of(ProduceResponse.TopicProduceResponse.builder()
                        .topicId(TOPIC)
                        .partitionResponses(responsePartitions)
                        .build()))
                .build();
        responseBuffer = ByteBuffer.allocate(response.size(VERSION));
    }

    /**
     * Returns the request as it arrives on the wire. The writer keeps record data outside its buffer, so it is merged
     * in here.
     */
    private static ByteBuffer frame(ProduceRequest message) {
        int size = message.size(VERSION);
        ByteBuffer written = ByteBuffer.allocate(size - message.recordBytes(VERSION));
        ByteBuffer frame = ByteBuffer.allocate(size);
        var out = new WireWriter(written);
        message.write(out, VERSION);
        out.drainTo(0, new WireWriter.Chunks() {
            @Override
            public void bytes(int from, int to) {
                frame.put(written.slice(from, to - from));
            }

            @Override
            public void records(RecordData data) {
                data.copyTo(frame);
            }
        });
        return frame.flip();
    }

    @Benchmark
    public ProduceRequest readProduce() {
        return ProduceRequest.read(new WireReader(request.duplicate()), VERSION);
    }

    @Benchmark
    public ByteBuffer writeProduceAnswer() {
        response.write(new WireWriter(responseBuffer.clear()), VERSION);
        return responseBuffer;
    }
}
