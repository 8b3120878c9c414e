package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;

import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.ReplicaSizes;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.HttpError;
import io.odradek.tools.partitions.PartitionJson;
import io.odradek.tools.partitions.ReassignmentPlan;
import io.odradek.tools.partitions.ReplicationThrottles;
import io.odradek.tools.partitions.ThrottlePlan;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The web console's handlers that propose, preview and start the reassignment of one topic. */
public final class ReassignmentPlanPages {
    private static final long MIB = 1 << 20;

    /** A partition with its new replicas, the preferred leader first. */
    private record Move(ClusterLayout.Partition partition, List<Integer> target) {
        long added() {
            return target.stream()
                    .filter(id -> !partition.replicas().contains(id))
                    .count();
        }

        long removed() {
            return partition.replicas().size() + added() - target.size();
        }
    }

    private ReassignmentPlanPages() {}

    /** Returns the current assignment as a plan to edit, or with {@code brokers} the proposal of {@code --generate}. */
    public static Proposal propose(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var topic = topicAtRest(context, params);
        ReplicaPlan.requireSize(topic.partitions().size());
        Map<Integer, Node> running = runningBrokers(context);
        SortedMap<TopicPartition, List<Integer>> assignment = new TreeMap<>(PartitionJson.ORDER);
        topic.partitions().forEach(p -> assignment.put(p.id(), p.replicas()));
        List<Integer> first = topic.partitions().getFirst().replicas();
        Map<Integer, List<Integer>> plan = new TreeMap<>();
        var proposed = params.has("brokers") ? spread(assignment, first, running, params) : assignment;
        proposed.forEach((partition, replicas) -> plan.put(partition.partition(), replicas));
        return new Proposal(ReplicaPlan.format(plan), List.copyOf(running.keySet()), first.size());
    }

    private static SortedMap<TopicPartition, List<Integer>> spread(
            SortedMap<TopicPartition, List<Integer>> current,
            List<Integer> first,
            Map<Integer, Node> running,
            RequestParams params) {
        int factor = params.has("replicas") ? (int) params.number("replicas", 1, Short.MAX_VALUE) : first.size();
        Map<Integer, String> racks = new LinkedHashMap<>();
        // Start with the brokers of partition 0, or every topic would get its first leader on the same broker.
        ReplicaPlan.brokers(params.text("brokers")).stream()
                .sorted(Comparator.comparingInt(id -> first.contains(id) ? first.indexOf(id) : first.size()))
                .forEach(id -> racks.put(
                        id, Objects.toString(requireRunning(running, id).rack(), "")));
        // The planner takes the replication factor from the size of the lists.
        List<Integer> sized = IntStream.range(0, factor).boxed().toList();
        var resized = new TreeMap<>(current);
        resized.replaceAll((_, _) -> sized);
        return ReassignmentPlan.propose(resized, racks);
    }

    /** Shows what a plan changes, without changing anything. It is a POST because a plan may not fit into a URL. */
    public static Object preview(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var topic = topicAtRest(context, params);
        List<Move> moves = moves(context, topic, params);
        var sizes = context.clientPool()
                .use(link -> ReplicaSizes.ofLeaders(
                        link, moves.stream().map(Move::partition).toList()));
        return merge(
                ListPage.of(moves.stream(), move -> move.partition.id().toString(), params)
                        .map(move ->
                                new Change(move.partition.id().partition(), move.partition.replicas(), move.target)),
                new Preview(
                        topic.id(),
                        moves.stream().mapToLong(Move::added).sum(),
                        moves.stream().mapToLong(Move::removed).sum(),
                        moves.stream()
                                .filter(move -> move.target.size()
                                        < move.partition.replicas().size())
                                .count(),
                        bytesToCopy(moves, sizes)));
    }

    private static @Nullable Long bytesToCopy(List<Move> moves, Map<TopicPartition, Long> sizes) {
        long bytes = 0;
        for (Move move : moves) {
            Long size = sizes.get(move.partition.id());
            if (size == null) {
                return null;
            }
            bytes += size * move.added();
        }
        return bytes;
    }

    /** {@code throttle} is in MiB/s for each broker. */
    public static Object start(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var topic = topicAtRest(context, params);
        TopicPages.requireId(params, topic);
        long throttle = params.has("throttle") ? params.number("throttle", 1, 1_000_000) * MIB : -1;
        Map<TopicPartition, List<Integer>> current = new HashMap<>();
        Map<TopicPartition, List<Integer>> target = new HashMap<>();
        Map<TopicPartition, Optional<NewPartitionReassignment>> request = new HashMap<>();
        for (Move move : moves(context, topic, params)) {
            current.put(move.partition.id(), move.partition.replicas());
            target.put(move.partition.id(), move.target);
            request.put(move.partition.id(), Optional.of(new NewPartitionReassignment(move.target)));
        }
        if (throttle > 0) {
            new ReplicationThrottles(context.admin()).set(ThrottlePlan.of(current, Map.of(), target), throttle);
        }
        try {
            var result = context.admin().alterPartitionReassignments(request);
            return object("partitions", PartitionResults.awaitAll("Started the reassignment", result.values()));
        } finally {
            context.clusterView().invalidateLayout();
        }
    }

    /** The lines of the plan that differ from the current assignment. */
    private static List<Move> moves(UserContext context, ClusterLayout.Topic topic, RequestParams params) {
        List<Move> moves = ReplicaPlan.parse(params.text("plan")).entrySet().stream()
                .map(line -> new Move(topic.partition(line.getKey()), line.getValue()))
                .filter(move -> !move.target.equals(move.partition.replicas()))
                .toList();
        if (moves.isEmpty()) {
            throw ConsoleErrors.invalid("The plan changes nothing: edit a line, or propose another.");
        }
        Map<Integer, Node> running = runningBrokers(context);
        for (Move move : moves) {
            move.target.stream()
                    .filter(id -> !move.partition.replicas().contains(id))
                    .forEach(id -> requireRunning(running, id));
        }
        return moves;
    }

    private static Node requireRunning(Map<Integer, Node> running, int id) {
        Node broker = running.get(id);
        if (broker == null) {
            throw ConsoleErrors.invalid("Broker %d is not running, so it cannot take a replica: choose from %s."
                    .formatted(id, running.keySet()));
        }
        return broker;
    }

    static Map<Integer, Node> runningBrokers(UserContext context) {
        return context.clientPool()
                .use(link -> ClusterLayout.read(link, List.of()))
                .brokers();
    }

    /** Rejects a topic that is being reassigned: its replica lists mix the old and the new brokers. */
    private static ClusterLayout.Topic topicAtRest(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String name = params.name("topic");
        if (!ReassignmentPages.moving(context, name).isEmpty()) {
            throw new HttpError(
                    409, "The topic '%s' is being reassigned: wait for that to finish, or cancel it.".formatted(name));
        }
        return context.clientPool().use(link -> ClusterLayout.topic(link, name));
    }

    public record Proposal(String plan, List<Integer> brokers, int replicas) {}

    public record Change(int partition, List<Integer> from, List<Integer> to) {}

    public record Preview(
            Uuid id,
            long added,
            long removed,
            long fewerReplicas,
            @Nullable Long bytes) {}
}
