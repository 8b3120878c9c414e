package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdOutputStream;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends garbage, false lengths and incomplete requests to a node with a small heap, while it serves a well-behaved
 * client. {@code -Dstrangers=20000} sets the number of connections of each kind.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class MisbehavingClientsIT {
    private static final String TOPIC = "load";
    private static final String BOMB_TOPIC = "packed";
    private static final int CLIENTS_PER_KIND = Integer.getInteger("strangers", 300);

    private static final int MIN_SAMPLES = Math.min(2_000, CLIENTS_PER_KIND);
    /** New connections per second. */
    private static final int CONNECT_RATE = 1_000;

    /**
     * The rate for kinds that send tens of kilobytes or open an HTTP/2 connection: 1,000 per second would use much of
     * two cores that the client also needs.
     */
    private static final int HEAVY_CONNECT_RATE = Integer.getInteger("strangers.heavy", 250);

    private static final Pattern ONLY = Pattern.compile(System.getProperty("strangers.only", ""));

    /** The maximum number of half-finished connections that stay open at a time. */
    private static final int OPEN_MAX = 400;

    private static final long MEMORY_MAX_KB = 700 << 10;
    private static final short METADATA = 3;
    private static final short PRODUCE = 0;
    private static final short ZSTD = 4;

    private final Random random = new Random(1);
    private final ArrayDeque<Socket> open = new ArrayDeque<>();
    private final byte[] bomb = bomb();

    /** The bytes that one misbehaving client sends. */
    private interface Payload {
        void writeTo(DataOutputStream out) throws IOException;
    }

    private record Kind(String name, int port, int rate, Payload payload) {
        Kind(String name, int port, Payload payload) {
            this(name, port, CONNECT_RATE, payload);
        }
    }

    /** Writes a length prefix and a request header. */
    private static void frame(DataOutputStream out, int length, int key, int version) throws IOException {
        out.writeInt(length);
        out.writeShort(key);
        out.writeShort(version);
        out.writeInt(1);
        out.writeShort(-1);
    }

    private List<Kind> kinds(int plain, int controller, int sasl, int tls) {
        byte[] noise = new byte[2_000];
        random.nextBytes(noise);
        // The start of a TLS 1.2 record with a ClientHello that is never completed.
        byte[] hello = {22, 3, 1, 2, 0, 1, 0, 1, (byte) 0xfc, 3, 3, 1, 2, 3};
        return List.of(
                new Kind("sends nothing", plain, _ -> {}),
                new Kind("sends random bytes", plain, out -> out.write(noise)),
                new Kind("sends random bytes to the TLS listener", tls, out -> out.write(noise)),
                new Kind("sends random bytes to the SASL listener", sasl, out -> out.write(noise)),
                new Kind(
                        "sends random bytes to the controller listener",
                        controller,
                        HEAVY_CONNECT_RATE,
                        out -> out.write(noise)),
                new Kind(
                        "sends HTTP",
                        plain,
                        out -> out.write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8))),
                new Kind("sends TLS to the plaintext listener", plain, out -> out.write(hello)),
                new Kind("stops in the middle of a handshake", tls, out -> out.write(hello)),
                new Kind("announces two gigabytes", plain, out -> out.writeInt(Integer.MAX_VALUE)),
                new Kind("announces 60 KiB and sends a few bytes", sasl, out -> frame(out, 60 << 10, 17, 1)),
                new Kind("announces a megabyte and sends a few bytes", plain, out -> frame(out, 1 << 20, PRODUCE, 9)),
                new Kind("stops in the middle of a large request", plain, HEAVY_CONNECT_RATE, out -> {
                    frame(out, 200 << 10, METADATA, 1);
                    for (int part = 0; part < 50; part++) {
                        out.write(noise);
                    }
                }),
                new Kind("announces a negative length", plain, out -> out.writeInt(-1)),
                new Kind("sends an unknown API key", plain, out -> frame(out, 10, 9_999, 0)),
                new Kind("sends an unknown API version", plain, out -> frame(out, 10, METADATA, 9_999)),
                new Kind("sends a request before authenticating", sasl, out -> {
                    frame(out, 14, METADATA, 1);
                    out.writeInt(-1);
                }),
                new Kind("announces more topics than it sends", plain, out -> {
                    frame(out, 14, METADATA, 1);
                    out.writeInt(Integer.MAX_VALUE);
                }),
                new Kind(
                        "sends records that decompress to a gigabyte",
                        plain,
                        HEAVY_CONNECT_RATE,
                        out -> out.write(bomb)));
    }

    /** A Produce request with one batch that decompresses to 1 GB. */
    private static byte[] bomb() {
        try {
            var compressed = new ByteArrayOutputStream();
            try (OutputStream zstd = new ZstdOutputStream(compressed)) {
                byte[] zeros = new byte[1 << 20];
                for (int megabyte = 0; megabyte < 1_000; megabyte++) {
                    zstd.write(zeros);
                }
            }
            var batch = new ByteArrayOutputStream();
            var out = new DataOutputStream(batch);
            int afterLength = 49 + compressed.size();
            out.writeLong(0);
            out.writeInt(afterLength);
            out.writeInt(-1);
            out.writeByte(2);
            out.writeInt(0);
            out.writeShort(ZSTD);
            out.writeInt(0);
            out.writeLong(0);
            out.writeLong(0);
            out.writeLong(-1);
            out.writeShort(-1);
            out.writeInt(-1);
            out.writeInt(1);
            compressed.writeTo(out);
            byte[] records = batch.toByteArray();
            var crc = new CRC32C();
            crc.update(records, 21, records.length - 21);
            ByteBuffer.wrap(records).putInt(17, (int) crc.getValue());

            var body = new ByteArrayOutputStream();
            var request = new DataOutputStream(body);
            request.writeShort(-1);
            request.writeShort(1);
            request.writeInt(1_000);
            request.writeInt(1);
            request.writeUTF(BOMB_TOPIC);
            request.writeInt(1);
            request.writeInt(0);
            request.writeInt(records.length);
            request.write(records);
            var all = new ByteArrayOutputStream();
            var frameOut = new DataOutputStream(all);
            frame(frameOut, 10 + body.size(), PRODUCE, 7);
            body.writeTo(frameOut);
            return all.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each client binds its own loopback address, because one address has too few ports for all of them. */
    private void connectAll(Kind kind) throws IOException {
        var payloadBytes = new ByteArrayOutputStream();
        kind.payload.writeTo(new DataOutputStream(payloadBytes));

        long due = System.nanoTime();
        for (int i = 0; i < CLIENTS_PER_KIND; i++) {
            // Do not catch up on lost time with a burst.
            due = Math.max(due + 1_000_000_000L / kind.rate, System.nanoTime());
            LockSupport.parkNanos(due - System.nanoTime());
            var socket = new Socket();
            open.add(socket);
            var sourceAddress = InetAddress.getByAddress(new byte[] {127, 1, (byte) (i >> 8), (byte) i});
            socket.bind(new InetSocketAddress(sourceAddress, 0));
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), kind.port));
            try {
                payloadBytes.writeTo(socket.getOutputStream());
            } catch (IOException e) {
                // The node closed the connection during the write.
            }
            if (open.size() > OPEN_MAX) {
                open.remove().close();
            }
        }
    }

    /**
     * Sends records one at a time, at least {@link #MIN_SAMPLES} and for as long as the load runs, and returns the p99 latency in
     * milliseconds.
     */
    private static double p99(KafkaProducer<byte[], byte[]> producer, BooleanSupplier loadIsRunning) throws Exception {
        var times = new ArrayList<Double>();
        while (times.size() < MIN_SAMPLES || loadIsRunning.getAsBoolean()) {
            long startNanos = System.nanoTime();
            producer.send(new ProducerRecord<>("timed", new byte[100])).get();
            times.add((System.nanoTime() - startNanos) / 1e6);
        }
        times.sort(null);
        return times.get(times.size() * 99 / 100);
    }

    private static BooleanSupplier forOneKindsDuration() {
        long end = System.nanoTime() + CLIENTS_PER_KIND * 1_000_000_000L / CONNECT_RATE;
        return () -> System.nanoTime() - end < 0;
    }

    /** Sends small requests that would each fill the heap of a node without limits. */
    private static void sendMemoryHungryRequests(ProcessCluster cluster) throws Exception {
        Header[] headers = new Header[3_000_000];
        Arrays.fill(headers, new RecordHeader("", new byte[0]));
        cluster.createTopic("headers", 1, 1, Map.of());
        var bytes = new ByteArraySerializer();
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("compression.type", "gzip", "max.request.size", "10000000")), bytes, bytes)) {
            producer.send(new ProducerRecord<byte[], byte[]>("headers", 0, null, null, List.of(headers)))
                    .get();
        }
        for (String topic : List.of(BOMB_TOPIC, "headers")) {
            var partition = new TopicPartition(topic, 0);
            assertEquals(
                    0,
                    cluster.admin()
                            .listOffsets(Map.of(partition, OffsetSpec.forTimestamp(0)))
                            .partitionResult(partition)
                            .get()
                            .offset());
        }
        var billion = new ListTransactionsOptions().filterOnTransactionalIdPattern("((a{1000}){1000}){1000}");
        var rejected = assertThrows(
                ExecutionException.class,
                cluster.admin().listTransactions(billion).all()::get);
        assertInstanceOf(InvalidRegularExpression.class, rejected.getCause());
    }

    private static long peakMemoryKb(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    @Test
    void wellBehavedClientsAreUnaffected(@TempDir Path directory) throws Exception {
        Certificates certificates = Certificates.in(directory);
        Path keys = certificates.pem(certificates.sign("node", "CN=node", "-1d", 30));
        int sasl = Ports.free();
        int tls = Ports.free();
        var spec = ClusterSpec.combined("strangers", 1)
                .withoutJvmReuse()
                .withEnvironment("KAFKA_HEAP_OPTS", "-Xmx128m")
                .with(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller},NAMED://127.0.0.1:%d,SEALED://127.0.0.1:%d"
                                .formatted(sasl, tls))
                .with(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,NAMED:SASL_PLAINTEXT,SEALED:SSL")
                .with("ssl.keystore.type", "PEM")
                .with("ssl.keystore.location", keys.toString());
        try (var cluster = ProcessCluster.start(spec)) {
            cluster.createTopic(TOPIC, 1, 1, Map.of());
            cluster.createTopic("timed", 1, 1, Map.of());
            // The bomb's records have timestamps from 1970, so retention is disabled above.
            cluster.createTopic(
                    BOMB_TOPIC, 1, 1, Map.of("retention.ms", "-1", "compression.validation.enable", "false"));
            Map<String, Object> client = cluster.client(Map.of("linger.ms", "0"));
            var bytes = new ByteArraySerializer();
            try (var steady = new SteadyProducer(client, TOPIC, 1, 100, 100);
                    var timed = new KafkaProducer<>(client, bytes, bytes)) {
                p99(timed, forOneKindsDuration());
                double before = p99(timed, forOneKindsDuration());
                System.out.printf(
                        "MisbehavingClientsIT: %d of each kind; baseline p99 of the well-behaved client %.2f ms%n",
                        CLIENTS_PER_KIND, before);
                var ports = cluster.node(1).config();
                for (Kind kind : kinds(ports.kafkaPort(), ports.controllerPort(), sasl, tls)) {
                    if (!ONLY.matcher(kind.name).find()) {
                        continue;
                    }
                    long startNanos = System.nanoTime();
                    var load = CompletableFuture.runAsync(() -> {
                        try {
                            connectAll(kind);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });

                    double meanwhile = p99(timed, () -> !load.isDone());
                    load.get();
                    System.out.printf(
                            "MisbehavingClientsIT: %.2f ms: %s, %.0f per second%n",
                            meanwhile, kind.name, CLIENTS_PER_KIND * 1e9 / (System.nanoTime() - startNanos));
                }
                System.out.printf(
                        "MisbehavingClientsIT: %.2f ms: no load, afterwards%n", p99(timed, forOneKindsDuration()));
                if (ONLY.pattern().isEmpty()) {
                    sendMemoryHungryRequests(cluster);
                }
                Verdict verdict = Verdict.of(steady.finish(), TopicReader.readAll(client, TOPIC, 1));
                long memory = peakMemoryKb(cluster.node(1).pid());
                System.out.println("MisbehavingClientsIT: memory: " + (memory >> 10) + " MiB; " + verdict);
                assertTrue(verdict.clean(), verdict::toString);
                assertTrue(memory < MEMORY_MAX_KB, () -> memory + " KiB");
            } finally {
                for (Socket socket : open) {
                    socket.close();
                }
            }
            assertEquals(true, cluster.node(1).alive());
        }
    }
}
