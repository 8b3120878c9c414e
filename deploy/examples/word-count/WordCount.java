import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;

/**
 * Counts the words of what you type, exactly once: kill it, or a broker, and no word is missed or counted
 * twice. Start it in two terminals, and they share the work.
 */
final class WordCount {
    private static final String SENTENCES = "sentences";
    private static final String COUNTS = "word-counts";

    private WordCount() {}

    public static void main(String[] args) throws IOException, InterruptedException, ExecutionException {
        String brokers = args.length > 0 ? args[0] : "localhost:9092";
        createTopics(brokers);
        Properties settings = new Properties();
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, brokers);
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "word-count");
        settings.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        settings.put(StreamsConfig.STATE_DIR_CONFIG, stateFolder());
        // A stopped instance does not leave the group, so the others wait this long for its partitions.
        settings.put("session.timeout.ms", 6_000);
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        try (KafkaStreams streams = new KafkaStreams(topology(), settings)) {
            streams.start();
            System.out.println("Type a sentence, and see how often each word came so far. Ctrl-D ends.");
            send(brokers);
            // What was typed last is counted at the next commit.
            Thread.sleep(Duration.ofSeconds(2));
        }
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(SENTENCES)
                .flatMapValues(sentence -> Arrays.asList(sentence.toLowerCase(Locale.ROOT).split("\\W+")))
                .filterNot((_, word) -> word.isEmpty())
                .groupBy((_, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .peek((word, count) -> System.out.println(word + " " + count))
                .to(COUNTS, Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    private static void createTopics(String brokers) throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            for (String topic : List.of(SENTENCES, COUNTS)) {
                try {
                    admin.createTopics(List.of(new NewTopic(topic, Optional.of(3), Optional.empty())))
                            .all()
                            .get();
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof TopicExistsException)) {
                        throw e;
                    }
                }
            }
        }
    }

    private static void send(String brokers) throws IOException {
        Map<String, Object> settings = Map.of("bootstrap.servers", brokers);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                producer.send(new ProducerRecord<>(SENTENCES, line));
            }
        }
    }

    /** This process's state directory: two instances on one machine must not share one. */
    private static String stateFolder() {
        return System.getProperty("java.io.tmpdir") + "/word-count-" + ProcessHandle.current().pid();
    }
}
