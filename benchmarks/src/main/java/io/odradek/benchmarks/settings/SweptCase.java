package io.odradek.benchmarks.settings;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A client with settings that affect its requests, at values that are commonly recommended or at their extremes.
 *
 * @param settings {@code key=value} pairs with spaces between them; empty for the defaults
 */
public record SweptCase(Library library, boolean produces, String settings) {
    public enum Library {
        JAVA,
        LIBRDKAFKA
    }

    private static final String PRODUCERS = """
            acks=0
            acks=1
            enable.idempotence=true
            enable.idempotence=false retries=0
            enable.idempotence=true max.in.flight.requests.per.connection=1
            enable.idempotence=false max.in.flight.requests.per.connection=1000 batch.size=4096
            linger.ms=0
            linger.ms=100 batch.size=200000
            linger.ms=100 batch.size=900000 compression.type=lz4
            linger.ms=100 batch.size=900000 compression.type=zstd
            compression.type=gzip
            compression.type=snappy
            compression.type=lz4
            compression.type=zstd
            request.timeout.ms=5000
            transactional.id=sweep
            transactional.id=sweep transaction.timeout.ms=3600000
            """;

    private static final String JAVA_PRODUCERS = """
            batch.size=0
            max.request.size=20000
            max.request.size=10485760 batch.size=2000000 linger.ms=100
            send.buffer.bytes=-1
            send.buffer.bytes=1048576
            metadata.max.age.ms=100
            """;

    private static final String LIBRDKAFKA_PRODUCERS = """
            batch.num.messages=1
            message.max.bytes=10485760 batch.size=2000000 linger.ms=500
            socket.nagle.disable=true
            socket.send.buffer.bytes=1048576
            """;

    private static final String CONSUMERS = """
            fetch.min.bytes=100000
            fetch.min.bytes=1048576
            fetch.min.bytes=5000000 max.partition.fetch.bytes=10485760
            fetch.min.bytes=1048576 fetch.max.bytes=1048576 max.partition.fetch.bytes=10485760
            fetch.min.bytes=65536 max.partition.fetch.bytes=65536
            max.partition.fetch.bytes=1
            max.partition.fetch.bytes=52428800
            isolation.level=read_committed
            isolation.level=read_uncommitted
            client.rack=a
            group.id=sweep auto.commit.interval.ms=100
            group.id=sweep group.instance.id=one session.timeout.ms=6000 heartbeat.interval.ms=1000
            """;

    private static final String JAVA_CONSUMERS = """
            fetch.min.bytes=0
            fetch.max.wait.ms=0
            fetch.max.wait.ms=100 fetch.min.bytes=5000000
            fetch.max.bytes=0
            receive.buffer.bytes=-1
            receive.buffer.bytes=1048576
            group.id=sweep group.protocol=consumer
            group.id=sweep partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor
            """;

    private static final String LIBRDKAFKA_CONSUMERS = """
            fetch.wait.max.ms=0
            fetch.wait.max.ms=100 fetch.min.bytes=5000000
            socket.receive.buffer.bytes=1048576
            check.crcs=true
            group.id=sweep partition.assignment.strategy=cooperative-sticky
            """;

    public static List<SweptCase> all() {
        return Stream.of(
                        of(Library.JAVA, true, PRODUCERS + JAVA_PRODUCERS),
                        of(Library.LIBRDKAFKA, true, PRODUCERS + LIBRDKAFKA_PRODUCERS),
                        of(Library.JAVA, false, CONSUMERS + JAVA_CONSUMERS),
                        of(Library.LIBRDKAFKA, false, CONSUMERS + LIBRDKAFKA_CONSUMERS))
                .flatMap(cases -> cases)
                .toList();
    }

    private static Stream<SweptCase> of(Library library, boolean produces, String lines) {
        return Stream.concat(Stream.of(""), lines.lines()).map(line -> new SweptCase(library, produces, line));
    }

    /** With a group that no earlier run has used. */
    Map<String, String> config() {
        Map<String, String> config = new HashMap<>();
        Arrays.stream(settings.split(" "))
                .filter(pair -> !pair.isEmpty())
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> config.put(pair[0], pair[1]));
        config.computeIfPresent("group.id", (_, name) -> name + "-" + UUID.randomUUID());
        return config;
    }

    public String title() {
        return "%s %s: %s"
                .formatted(
                        library == Library.JAVA ? "Java" : "librdkafka",
                        produces ? "producer" : "consumer",
                        settings.isEmpty() ? "defaults" : settings);
    }
}
