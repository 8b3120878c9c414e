import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.StandbyUpdateListener;
import org.apache.kafka.streams.processor.TaskId;

/**
 * Orders that are paid within ten seconds, and how many each customer has: a windowed join, then a count,
 * exactly once. Each store has a standby on another instance. Prints the standbys that it holds.
 */
final class PaidOrders {
    private static final Duration IN_TIME = Duration.ofSeconds(10);

    private PaidOrders() {}

    /** Arguments: bootstrap servers, state directory, group protocol. */
    public static void main(String[] args) throws InterruptedException {
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "bootstrap.servers", args[0],
                "state.dir", args[1],
                "application.id", "paid-orders",
                "processing.guarantee", "exactly_once_v2",
                "num.standby.replicas", 1,
                "replication.factor", 3,
                "session.timeout.ms", 6_000,
                "auto.offset.reset", "earliest",
                "default.key.serde", Serdes.StringSerde.class,
                "default.value.serde", Serdes.StringSerde.class));
        if (args[2].equals("streams")) {
            // With the streams protocol, these two are group configs.
            settings.remove("num.standby.replicas");
            settings.remove("session.timeout.ms");
            settings.put("group.protocol", "streams");
        }
        KafkaStreams streams = new KafkaStreams(topology(), settings);
        streams.setStandbyUpdateListener(new Copies());
        streams.start();
        new CountDownLatch(1).await();
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> orders = builder.stream("orders");
        KStream<String, String> paid = orders.join(
                builder.<String, String>stream("payments"),
                (customer, payment) -> customer + " " + payment,
                JoinWindows.ofTimeDifferenceAndGrace(IN_TIME, Duration.ofHours(1)));
        paid.to("paid-orders");
        paid.groupBy((_, text) -> text.split(" ")[0], Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("paid"))
                .toStream()
                .to("paid-by-customer", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    private static final class Copies implements StandbyUpdateListener {
        @Override
        public void onUpdateStart(TopicPartition changelog, String store, long from) {}

        @Override
        public void onBatchLoaded(
                TopicPartition changelog, String store, TaskId task, long last, long size, long end) {
            System.out.println("copies " + store);
        }

        @Override
        public void onUpdateSuspended(TopicPartition changelog, String store, long at, long end, SuspendReason why) {}
    }
}
