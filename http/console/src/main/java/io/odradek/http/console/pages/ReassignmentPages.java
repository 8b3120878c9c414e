package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;
import static java.util.Objects.requireNonNull;

import io.odradek.http.console.client.BoundedKafkaClient;
import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.ReplicaSizes;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.HttpError;
import io.odradek.tools.partitions.PartitionJson;
import io.odradek.tools.partitions.ReplicationThrottles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;

/** The web console's handlers for reassignments in progress: their progress, cancellation and throttle. */
public final class ReassignmentPages {
    private ReassignmentPages() {}

    /** Lists the reassignments of {@code topic}, or of all topics. */
    public static Object list(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String topic = params.text("topic");
        var moving = moving(context, topic);
        var listing =
                ListPage.of(moving.keySet().stream().sorted(PartitionJson.ORDER), TopicPartition::toString, params);
        Map<TopicPartition, PartitionReassignment> shown = new HashMap<>(moving);
        shown.keySet().retainAll(Set.copyOf(listing.rows()));
        var rows = context.clientPool().use(link -> rows(link, shown));
        return merge(
                listing.map(partition -> requireNonNull(rows.get(partition))),
                object("throttled", !topic.isEmpty() && isThrottled(context, topic)));
    }

    /**
     * @param topic empty for all topics
     */
    static Map<TopicPartition, PartitionReassignment> moving(UserContext context, String topic)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, PartitionReassignment> moving = new HashMap<>(
                context.admin().listPartitionReassignments().reassignments().get());
        moving.keySet()
                .removeIf(partition -> !topic.isEmpty() && !partition.topic().equals(topic));
        return moving;
    }

    private static Map<TopicPartition, Object> rows(
            BoundedKafkaClient kafka, Map<TopicPartition, PartitionReassignment> moves) {
        var layout = ClusterLayout.read(
                kafka, moves.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()));
        var leaders = ReplicaSizes.ofLeaders(
                kafka,
                layout.partitions().filter(p -> moves.containsKey(p.id())).toList());
        Map<Integer, Map<TopicPartition, Long>> copies = new HashMap<>();
        for (var broker : layout.brokers().values()) {
            if (moves.values().stream().anyMatch(move -> move.addingReplicas().contains(broker.id()))) {
                copies.put(broker.id(), ReplicaSizes.on(kafka, broker, moves.keySet()));
            }
        }
        Map<TopicPartition, Object> rows = new HashMap<>();
        moves.forEach((partition, move) -> rows.put(
                partition,
                new Row(
                        partition.topic(),
                        partition.partition(),
                        move.replicas(),
                        move.addingReplicas(),
                        move.removingReplicas(),
                        leaders.get(partition),
                        smallestCopy(partition, move.addingReplicas(), copies))));
        return rows;
    }

    /** The bytes on the new replica that is furthest behind; null if one of them is unknown. */
    private static @Nullable Long smallestCopy(
            TopicPartition partition, List<Integer> adding, Map<Integer, Map<TopicPartition, Long>> copies) {
        Long smallest = null;
        for (int broker : adding) {
            Long size = copies.getOrDefault(broker, Map.of()).get(partition);
            if (size == null) {
                return null;
            }
            smallest = smallest == null ? size : Long.valueOf(Math.min(smallest, size));
        }
        return smallest;
    }

    /** False also for a user who may not describe the topic's configs, and so could not have set a throttle here. */
    private static boolean isThrottled(UserContext context, String topic)
            throws ExecutionException, InterruptedException {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try {
            var configs =
                    context.admin().describeConfigs(List.of(resource)).all().get();
            return requireNonNull(configs.get(resource)).entries().stream()
                    .anyMatch(entry -> ReplicationThrottles.isKey(entry.name())
                            && entry.value() != null
                            && !entry.value().isEmpty());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AuthorizationException) {
                return false;
            }
            throw e;
        }
    }

    /** Cancels the reassignment of one partition, or of every partition of the topic. */
    public static Object cancel(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        int only = params.has("partition") ? params.index("partition") : -1;
        Map<TopicPartition, Optional<NewPartitionReassignment>> cancellations = new HashMap<>();
        moving(context, params.name("topic")).keySet().stream()
                .filter(partition -> only < 0 || partition.partition() == only)
                .forEach(partition -> cancellations.put(partition, Optional.empty()));
        if (cancellations.isEmpty()) {
            throw new HttpError(409, "There is nothing to cancel: the reassignment has already ended.");
        }
        try {
            var result = context.admin().alterPartitionReassignments(cancellations);
            return object("partitions", PartitionResults.awaitAll("Cancelled the reassignment", result.values()));
        } finally {
            context.clusterView().invalidateLayout();
        }
    }

    /** Keeps the brokers' rates while another topic is being reassigned, because its throttle may depend on them. */
    public static Object removeThrottle(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String topic = params.name("topic");
        boolean others = moving(context, "").keySet().stream()
                .anyMatch(partition -> !partition.topic().equals(topic));
        Set<Integer> brokers = others
                ? Set.of()
                : ReassignmentPlanPages.runningBrokers(context).keySet();
        new ReplicationThrottles(context.admin()).clear(brokers, List.of(topic));
        return Map.of();
    }

    record Row(
            String topic,
            int partition,
            List<Integer> replicas,
            List<Integer> adding,
            List<Integer> removing,
            @Nullable Long size,
            @Nullable Long copied) {}
}
