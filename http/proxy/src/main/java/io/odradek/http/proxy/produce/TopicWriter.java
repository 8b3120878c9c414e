package io.odradek.http.proxy.produce;

import io.odradek.common.http.Operation;
import io.odradek.common.http.Permission;
import io.odradek.common.http.ResourceType;
import io.odradek.http.proxy.client.KafkaErrors;
import io.odradek.http.proxy.client.PartitionLeaders;
import io.odradek.http.proxy.shared.ProxyContext;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.common.errors.RetriableException;

/** Writes a request's records to the topic in its path. Confined to its request. */
final class TopicWriter {
    private final ProxyContext context;
    private final ProducerPool producers;
    private final Exchange exchange;
    private final String topic;

    TopicWriter(ProxyContext context, ProducerPool producers, Exchange exchange) {
        this.context = context;
        this.producers = producers;
        this.exchange = exchange;
        this.topic = exchange.path("topic");
    }

    String topic() {
        return topic;
    }

    /** Refuses a topic that neither exists nor may be created, before the request can register a schema for it. */
    void requireTopic() throws InterruptedException {
        if (context.topics().leaders(exchange.caller(), topic).isEmpty()) {
            requireCreatable();
        }
    }

    /** The topic's partitions. This creates a missing topic, if that is allowed. */
    PartitionLeaders partitions(List<OutgoingRecord> records) throws InterruptedException {
        Optional<PartitionLeaders> found = context.topics().leaders(exchange.caller(), topic);
        if (found.isPresent() && namesOtherPartition(records, found.get())) {
            found = context.topics().currentLeaders(exchange.caller(), topic);
        }
        if (found.isEmpty()) {
            requireCreatable();
            found = context.topics().create(exchange.caller(), topic);
        }
        return found.orElseThrow(() -> KafkaErrors.topicNotFound(topic));
    }

    /** Gives every record an outcome, or throws before it has sent any. */
    void write(List<OutgoingRecord> records, PartitionLeaders leaders) throws InterruptedException {
        Partitioner partitioner =
                new Partitioner(leaders, ThreadLocalRandom.current().nextInt(leaders.count()));
        Map<Integer, PartitionQueue> queues = new HashMap<>();
        for (OutgoingRecord record : records) {
            int partition = partitioner.partition(record);
            if (!leaders.exists(partition)) {
                record.fail(KafkaErrors.partitionNotFound(topic, partition, leaders.count()));
            } else if (!leaders.hasLeader(partition)) {
                record.fail(new HttpError(
                        KafkaErrors.RETRIABLE,
                        "The record was not stored, because partition " + partition + " has no leader."));
            } else {
                queues.computeIfAbsent(partition, number -> new PartitionQueue(topic, number))
                        .add(record);
            }
        }
        if (!queues.isEmpty()) {
            producers.send(
                    context.clients().identity(exchange.caller()), topic, queues.values(), this::checkNotDeleted);
        }
    }

    /** A producer would retry a deleted topic until its timeout. */
    private void checkNotDeleted() throws InterruptedException {
        boolean deleted;
        try {
            deleted = context.topics().leaders(exchange.caller(), topic).isEmpty();
        } catch (RetriableException | HttpError e) {
            return;
        }
        if (deleted) {
            throw KafkaErrors.topicNotFound(topic);
        }
    }

    private void requireCreatable() {
        if (!context.settings().autoCreateTopics()) {
            throw KafkaErrors.topicNotFound(topic);
        }
        if (!exchange.authorize(new Permission(Operation.CREATE, ResourceType.TOPIC, topic))) {
            throw new HttpError(
                    KafkaErrors.TOPIC_NOT_FOUND,
                    "Topic " + HttpError.quote(topic) + " does not exist, and "
                            + exchange.caller().principal() + " is not authorized to create it.");
        }
    }

    private static boolean namesOtherPartition(List<OutgoingRecord> records, PartitionLeaders leaders) {
        for (OutgoingRecord record : records) {
            Integer partition = record.partition();
            if (partition != null && !leaders.exists(partition)) {
                return true;
            }
        }
        return false;
    }
}
