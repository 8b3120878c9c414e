package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.Command;
import io.odradek.testing.Prerequisite;
import java.nio.file.Files;
import java.nio.file.Path;

/** Kafka clients from Debian's packages. A test whose client is not installed is skipped with a prominent message. */
final class DebianClients {
    private static final String ROUND_TRIP = """
            import json, sys
            from kafka import KafkaConsumer, KafkaProducer, TopicPartition
            settings = json.loads(sys.argv[3], object_hook=lambda all: {key: tuple(value) if key == 'api_version' else value for key, value in all.items()})
            settings['bootstrap_servers'] = sys.argv[1]
            partition = TopicPartition(sys.argv[2], 0)
            producer = KafkaProducer(acks='all', **settings)
            offset = producer.send(partition.topic, b'from python', partition=0).get(timeout=30).offset
            consumer = KafkaConsumer(consumer_timeout_ms=20000, **settings)
            consumer.assign([partition])
            consumer.seek(partition, offset)
            print(next(consumer).value.decode())
            """;

    static final String KCAT = "/usr/bin/kcat";

    /** Debian's own Python, because another one on the PATH does not see packages installed by apt. */
    static final String PYTHON = "/usr/bin/python3";

    private DebianClients() {}

    static void requireKcat() {
        if (!Files.isExecutable(Path.of(KCAT))) {
            skip("kcat");
        }
    }

    /** Skips the test unless kafka-python is installed. */
    static void requirePython() {
        if (!Files.isExecutable(Path.of(PYTHON))
                || Command.of(PYTHON, "-c", "import kafka").run().status() != 0) {
            skip("python3-kafka");
        }
    }

    private static void skip(String debianPackage) {
        Prerequisite.missing(debianPackage + " is not installed; run: apt-get install -y kcat python3-kafka");
    }

    /**
     * Produces a record with kafka-python, which may wait for every response, and consumes it again.
     *
     * @param settings client settings in JSON, in addition to {@code bootstrap_servers}
     */
    static void roundTripInPython(String bootstrap, String topic, String settings) {
        requirePython();
        assertEquals(
                "from python",
                Command.of(PYTHON, "-c", ROUND_TRIP, bootstrap, topic, settings)
                        .run()
                        .ok()
                        .strip());
    }
}
