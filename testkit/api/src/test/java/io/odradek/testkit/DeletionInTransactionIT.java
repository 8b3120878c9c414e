package io.odradek.testkit;

import static io.odradek.testkit.FaultClients.readUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Unlike Apache Kafka's, the last stable offset follows the log start into an open transaction. */
@Timeout(60)
final class DeletionInTransactionIT {
    @Test
    void aConsumerThatStartsAtTheEndReadsWhatIsLeftOfTheTransactionOnlyIfItCommits() throws Exception {
        try (OdradekCluster cluster = OdradekCluster.builder().start();
                Admin admin = Admin.create(cluster.clientConfig())) {
            for (boolean commits : new boolean[] {true, false}) {
                var clients = new FaultClients(cluster, "commits-" + commits);
                cluster.createTopic(clients.topic(), 1);
                try (var producer = clients.producer(Map.of("transactional.id", clients.topic()));
                        var consumer = clients.consumer(
                                Map.of("isolation.level", "read_committed", "auto.offset.reset", "none"))) {
                    producer.initTransactions();
                    producer.beginTransaction();
                    clients.send(producer, "deleted").get();
                    clients.send(producer, "left").get();
                    admin.deleteRecords(Map.of(clients.partition(), RecordsToDelete.beforeOffset(1)))
                            .all()
                            .get();
                    consumer.seekToEnd(List.of(clients.partition()));
                    assertEquals(1, consumer.position(clients.partition()));

                    if (commits) {
                        producer.commitTransaction();
                    } else {
                        producer.abortTransaction();
                    }
                    producer.beginTransaction();
                    clients.send(producer, "next").get();
                    producer.commitTransaction();
                    assertEquals(commits ? List.of("left", "next") : List.of("next"), readUntil(consumer, "next"));
                }
            }
        }
    }
}
