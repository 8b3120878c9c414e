package io.odradek.iceberg.catalog;

import io.odradek.client.ClientLibrary;
import io.odradek.client.KafkaConnections;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.TableAction;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AlterTableRequest;
import io.odradek.wire.message.AlterTableResponse;
import io.odradek.wire.message.DescribeTablesRequest;
import io.odradek.wire.message.DescribeTablesResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;

/** Sends the requests about tables to one broker, and to another once that has failed. Thread-safe: one request at a time. */
public final class BrokerTables implements ClusterTables, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Admin admin;
    private final KafkaConnections connections;
    private @Nullable Node broker;

    /** @param settings those of an admin client */
    public BrokerTables(Map<String, Object> settings) {
        this.admin = Admin.create(settings);
        this.connections = new KafkaConnections(settings, "kafka-iceberg");
    }

    @Override
    public List<TableSpec> describe(String topic) {
        var request = new DescribeTablesRequest(topic, true);
        DescribeTablesResponse response;
        try {
            response = describe(request);
        } catch (RetriableException _) {
            response = describe(request);
        }
        String clusterId = response.clusterId();
        String storeUrl = response.storeUrl();
        return response.tables().stream()
                .map(table -> new TableSpec(table, clusterId, storeUrl))
                .toList();
    }

    private DescribeTablesResponse describe(DescribeTablesRequest request) {
        return call(
                request,
                DescribeTablesResponse.class,
                one -> ClientLibrary.throwIfError(one.errorCode(), one.errorMessage()));
    }

    @Override
    public void alter(AlterTableRequest request) {
        var _ = call(request, AlterTableResponse.class, response -> {
            if (response.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
                String operation = request.action().equals(TableAction.DELETE.name()) ? "Delete" : "Alter";
                throw new TopicAuthorizationException(
                        "Not authorized: this needs %s on topic %s.".formatted(operation, request.topic()));
            }
            ClientLibrary.throwIfError(response.errorCode(), response.errorMessage());
        });
    }

    public Map<Integer, Long> logStartOffsets(String topic, Collection<Integer> partitions) {
        Map<TopicPartition, OffsetSpec> earliest = new HashMap<>();
        partitions.forEach(partition -> earliest.put(new TopicPartition(topic, partition), OffsetSpec.earliest()));
        Map<Integer, Long> starts = new TreeMap<>();
        await(admin.listOffsets(earliest, new ListOffsetsOptions().timeoutMs((int) TIMEOUT.toMillis()))
                        .all())
                .forEach((partition, found) -> starts.put(partition.partition(), found.offset()));
        return starts;
    }

    private synchronized <R extends Response> R call(Request request, Class<R> type, Consumer<R> check) {
        try {
            R response = connections.call(broker(), request, 0, type, TIMEOUT);
            check.accept(response);
            return response;
        } catch (RetriableException e) {
            broker = null;
            throw e;
        }
    }

    /** One at random, because the first to respond may be the one that has no controller. */
    private Node broker() {
        if (broker == null) {
            List<Node> nodes = List.copyOf(
                    await(admin.describeCluster(new DescribeClusterOptions().timeoutMs((int) TIMEOUT.toMillis()))
                            .nodes()));
            if (nodes.isEmpty()) {
                throw new NetworkException("The cluster has no broker.");
            }
            broker = nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
        }
        return broker;
    }

    private static <T> T await(KafkaFuture<T> result) {
        try {
            return result.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
        }
    }

    @Override
    public synchronized void close() {
        connections.close();
        admin.close(Duration.ZERO);
    }
}
