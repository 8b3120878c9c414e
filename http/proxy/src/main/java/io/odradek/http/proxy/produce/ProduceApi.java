package io.odradek.http.proxy.produce;

import io.odradek.common.http.Operation;
import io.odradek.http.proxy.client.FairBudget;
import io.odradek.http.proxy.client.KafkaErrors;
import io.odradek.http.proxy.client.PartitionLeaders;
import io.odradek.http.proxy.codec.EmbeddedFormat;
import io.odradek.http.proxy.codec.JsonCompactor;
import io.odradek.http.proxy.codec.JsonSource;
import io.odradek.http.proxy.shared.ProxyContext;
import io.odradek.http.proxy.shared.ProxyRoute;
import io.odradek.http.server.Access;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The produce routes, and the producers and memory that they share. Thread-safe. */
public final class ProduceApi implements AutoCloseable {
    private static final int HEAP_DIVISOR = 12;

    private static final String V3_RECORDS = "POST /v3/clusters/{cluster}/topics/{topic}/records";
    private static final Access WRITE = ProxyRoute.onTopic(Operation.WRITE);
    private static final List<String> V2_FORMATS = Stream.of(EmbeddedFormat.values())
            .filter(format -> format != EmbeddedFormat.STRING)
            .map(EmbeddedFormat::mediaType)
            .toList();

    @FunctionalInterface
    private interface BodyParser {
        void read(BodyReader in) throws IOException;
    }

    private final ProduceAdmission admission;
    private final ProxyContext context;
    private final ProducerPool producers;
    private final FairBudget memoryBudget;

    public ProduceApi(ProxyContext context) {
        this.context = context;
        this.producers = new ProducerPool(context.settings().heapBytes());
        long memoryBytes = context.settings().heapBytes() / HEAP_DIVISOR;
        this.memoryBudget = new FairBudget(memoryBytes);
        this.admission = new ProduceAdmission(context.settings(), memoryBytes);
    }

    public List<Route> routes() {
        return List.of(
                ProxyRoute.v2("produce", "POST /topics/{topic}", WRITE)
                        .consumes(V2_FORMATS)
                        .to(ProxyRoute.mappingErrors(this::produceV2)),
                ProxyRoute.v2("produceToPartition", "POST /topics/{topic}/partitions/{partition}", WRITE)
                        .consumes(V2_FORMATS)
                        .to(ProxyRoute.mappingErrors(this::produceV2)),
                ProxyRoute.v3("produceRecords", V3_RECORDS, WRITE)
                        .consumes(ProxyRoute.V3_TYPES)
                        .streaming()
                        .to(ProxyRoute.mappingErrors(this::produceStream)),
                ProxyRoute.v3("produceBatch", V3_RECORDS + ":batch", WRITE)
                        .consumes(ProxyRoute.V3_TYPES)
                        .to(ProxyRoute.mappingErrors(this::produceBatch)));
    }

    public void closeIdle(Duration idleTime) {
        producers.closeIdle(idleTime);
    }

    @Override
    public void close() {
        producers.close();
    }

    private Reply produceV2(Exchange exchange) throws IOException, InterruptedException {
        admission.admit(exchange);
        TopicWriter writer = new TopicWriter(context, producers, exchange);
        writer.requireTopic();
        RequestMemory memory = memory(exchange);
        V2Request request = new V2Request(
                EmbeddedFormat.ofMediaType(exchange.requestType()).orElseThrow(),
                exchange.optionalPath("partition").isPresent() ? ProxyRoute.partition(exchange) : null,
                memory);
        parse(exchange, memory, V2Request.INVALID, request::read);
        List<OutgoingRecord> records = request.encode(context.codecs().resolver(exchange, writer.topic()));
        PartitionLeaders leaders = writer.partitions(records);
        for (OutgoingRecord record : records) {
            Integer partition = record.partition();
            if (partition != null && !leaders.exists(partition)) {
                throw KafkaErrors.partitionNotFound(writer.topic(), partition, leaders.count());
            }
        }
        writer.write(records, leaders);
        return V2Response.of(records, request.keySchemaId(), request.valueSchemaId());
    }

    private Reply produceBatch(Exchange exchange) throws IOException, InterruptedException {
        admission.admit(exchange);
        TopicWriter writer = v3Writer(exchange);
        RequestMemory memory = memory(exchange);
        V3Batch batch = new V3Batch(memory);
        parse(exchange, memory, 400, batch::read);
        return batch.send(
                context.codecs().resolver(exchange, writer.topic()),
                writer,
                context.settings().clusterId());
    }

    private Reply produceStream(Exchange exchange) throws IOException, InterruptedException {
        admission.admitStream(exchange);
        TopicWriter writer = v3Writer(exchange);
        V3Stream stream = new V3Stream(
                new ObjectSplitter(exchange.body().utf8Stream(), exchange.body()::isReady, memory(exchange)),
                memory(exchange),
                () -> context.codecs().resolver(exchange, writer.topic()),
                writer,
                context.settings().clusterId());
        return new Reply(200, stream::run);
    }

    private TopicWriter v3Writer(Exchange exchange) throws InterruptedException {
        ProxyRoute.requireCluster(exchange, context.settings().clusterId());
        TopicWriter writer = new TopicWriter(context, producers, exchange);
        try {
            writer.requireTopic();
        } catch (HttpError e) {
            throw V3Report.code(e) == e.code() ? e : new HttpError(V3Report.code(e), String.valueOf(e.getMessage()));
        }
        return writer;
    }

    /** The records are in use until their reports have been written. */
    private RequestMemory memory(Exchange exchange) {
        RequestMemory memory = new RequestMemory(memoryBudget, exchange.path("topic"));
        exchange.onCompletion(memory::close);
        return memory;
    }

    private static void parse(Exchange exchange, RequestMemory memory, int invalidCode, BodyParser body)
            throws IOException {
        ByteBuffer bytes = exchange.body().utf8Bytes(memory::keep);
        try (JsonSource source =
                new JsonSource(new JsonCompactor(), bytes.array(), bytes.arrayOffset(), bytes.remaining())) {
            body.read(new BodyReader(source, invalidCode));
        } catch (IOException e) {
            throw BodyReader.notJson("The request body", e);
        }
    }
}
