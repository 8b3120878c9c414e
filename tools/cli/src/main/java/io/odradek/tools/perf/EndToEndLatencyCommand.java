package io.odradek.tools.perf;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kafka-e2e-latency.sh}: measures the latency from producer to consumer. */
@Command(
        name = "kafka-e2e-latency.sh",
        description = "Send one record at a time and measure the latency until it is consumed.")
public final class EndToEndLatencyCommand extends Tool {

    /** The options that older Kafka releases took as positional arguments, in order. */
    private static final List<String> POSITIONS = List.of(
            "--bootstrap-server", "--topic", "--num-records", "--producer-acks", "--record-size", "--command-config");

    private static final Set<String> ACKS = Set.of("1", "all");

    @Mixin
    private final ClientOptions client = new ClientOptions();

    @Option(names = "--topic", paramLabel = "<topic>", description = "The topic. Required.")
    private String topic = "";

    @Option(names = "--num-records", paramLabel = "<n>", description = "The number of records to send. Required.")
    private long records;

    @Option(names = "--producer-acks", paramLabel = "<acks>", description = "1 or all. Required.")
    private String acks = "";

    @Option(names = "--record-size", paramLabel = "<bytes>", description = "The size of a record's value. Required.")
    private int recordSize;

    @Option(
            names = "--record-key-size",
            paramLabel = "<bytes>",
            description = "The size of a record's key; 0 for none (default: 0).")
    private int keySize;

    @Option(names = "--num-headers", paramLabel = "<n>", description = "The number of headers per record (default: 0).")
    private int headers;

    @Option(names = "--record-header-key-size", paramLabel = "<bytes>", description = "The size of a header's key (0).")
    private int headerKeySize;

    @Option(
            names = "--record-header-size",
            paramLabel = "<bytes>",
            description = "The size of a header's value; -1 for none (0).")
    private int headerSize;

    @Parameters(hidden = true, arity = "0..*")
    private final List<String> positional = new ArrayList<>();

    public static void main(String[] args) {
        Launcher.runAndExit(new EndToEndLatencyCommand(), args);
    }

    @Override
    public Integer call() throws Exception {
        if (!positional.isEmpty()) {
            return runNamed();
        }
        check();
        Properties settings = client.settings(null, List.of());
        createTopic(settings);
        SampleRecords samples = new SampleRecords(
                topic, recordSize, keySize, headers, headerKeySize, headerSize, new SplittableRandom());
        try (var consumer = new KafkaConsumer<>(
                        consumerSettings(settings), new ByteArrayDeserializer(), new ByteArrayDeserializer());
                var producer = new KafkaProducer<>(
                        producerSettings(settings), new ByteArraySerializer(), new ByteArraySerializer())) {
            new EndToEndLatencyProbe(producer, consumer, samples).run(topic, records, out());
        }
        return 0;
    }

    /** Reruns the command with the positional arguments converted to named options. */
    private int runNamed() {
        int most = POSITIONS.size();
        if (positional.size() != most && positional.size() != most - 1) {
            throw usage(
                    "Invalid number of arguments. Expected %d or %d positional arguments, but got %d. Usage: bootstrap-server topic num-records producer-acks record-size [optional] command-config"
                            .formatted(most - 1, most, positional.size()));
        }
        out().println(
                        "WARNING: Positional argument usage is deprecated and will be removed in Apache Kafka 5.0. Please use named arguments instead: "
                                + String.join(", ", POSITIONS));
        List<String> named = new ArrayList<>();
        for (int i = 0; i < positional.size(); i++) {
            named.add(POSITIONS.get(i) + "=" + positional.get(i));
        }
        return Launcher.run(new EndToEndLatencyCommand(), out(), err(), named.toArray(String[]::new));
    }

    private void check() {
        for (String option : POSITIONS.subList(0, POSITIONS.size() - 1)) {
            String name = option.substring(2);
            require(isGiven(name), "Missing required argument \"[%s]\"".formatted(name));
        }
        require(records > 0, "Value for --num-records must be a positive integer.");
        require(
                ACKS.contains(acks),
                "Invalid value for --producer-acks. Latency testing requires synchronous acknowledgement. Please use '1' or 'all'.");
        requireSize(recordSize, "record-size");
        requireSize(keySize, "record-key-size");
        requireSize(headers, "num-headers");
        requireSize(headerKeySize, "record-header-key-size");
        require(headerSize >= -1, "Value for --record-header-size must be a non-negative integer or -1.");
    }

    private void requireSize(int size, String name) {
        require(size >= 0, "Value for --%s must be a non-negative integer.".formatted(name));
    }

    private void createTopic(Properties settings) throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(settings)) {
            if (!admin.listTopics().names().get().contains(topic)) {
                out().printf(
                                "Topic \"%s\" does not exist. Will create topic with %d partition(s) and replication factor = %d%n",
                                topic, 1, 1);
                admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                        .all()
                        .get();
            }
        }
    }

    private static Properties consumerSettings(Properties common) {
        Properties settings = new Properties();
        settings.putAll(common);
        // The consumer seeks to the end itself and commits no offsets.
        settings.setProperty(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
        settings.putIfAbsent(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "latest");
        return settings;
    }

    private Properties producerSettings(Properties common) {
        Properties settings = new Properties();
        settings.putAll(common);
        settings.setProperty(ProducerConfig.ACKS_CONFIG, acks);
        settings.setProperty(ProducerConfig.LINGER_MS_CONFIG, "0");
        if (acks.equals("1")) {
            settings.putIfAbsent(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, "false");
        }
        return settings;
    }
}
