package io.odradek.tools.partitions;

import io.odradek.tools.cli.CommandException;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeReplicaLogDirsResult.ReplicaLogDirInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.jspecify.annotations.Nullable;

/** Starts and verifies the moves of replicas between log directories that a reassignment requests (KIP-113). */
record LogDirMoves(Admin admin, PrintWriter out) {
    private static final Comparator<TopicPartitionReplica> ORDER = Comparator.comparing(TopicPartitionReplica::topic)
            .thenComparingInt(TopicPartitionReplica::partition)
            .thenComparingInt(TopicPartitionReplica::brokerId);
    private static final long RETRY_BACKOFF_MS = 100;

    void throttle(Collection<TopicPartitionReplica> replicas, long bytesPerSecond)
            throws ExecutionException, InterruptedException {
        new ReplicationThrottles(admin)
                .setForLogDirs(
                        replicas.stream().map(TopicPartitionReplica::brokerId).toList(), bytesPerSecond);
        out.println("The replica-alter-dir throttle limit was set to %d B/s".formatted(bytesPerSecond));
    }

    Map<TopicPartitionReplica, ReplicaLogDirInfo> describe(Collection<TopicPartitionReplica> replicas)
            throws ExecutionException, InterruptedException {
        return admin.describeReplicaLogDirs(replicas).all().get();
    }

    /** Starts every move, retrying for replicas that their broker does not have yet. */
    void start(Map<TopicPartitionReplica, String> target, long timeoutMs)
            throws ExecutionException, InterruptedException {
        Map<TopicPartitionReplica, String> remaining = sorted(target);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!remaining.isEmpty()) {
            Map<TopicPartitionReplica, String> started = tryStart(remaining);
            if (!started.isEmpty()) {
                out.println("Successfully started log directory move%s for: %s"
                        .formatted(started.size() == 1 ? "" : "s", join(started.keySet())));
                started.keySet().forEach(remaining::remove);
            }
            if (!remaining.isEmpty()) {
                if (System.nanoTime() - deadline > 0) {
                    throw new CommandException("Timed out before log directory move%s could be started for: %s"
                            .formatted(remaining.size() == 1 ? "" : "s", join(remaining.keySet())));
                }
                Thread.sleep(RETRY_BACKOFF_MS);
            }
        }
    }

    private Map<TopicPartitionReplica, String> tryStart(Map<TopicPartitionReplica, String> moves)
            throws ExecutionException, InterruptedException {
        Map<TopicPartitionReplica, String> started = new TreeMap<>(ORDER);
        for (Map.Entry<TopicPartitionReplica, KafkaFuture<Void>> result :
                admin.alterReplicaLogDirs(moves).values().entrySet()) {
            try {
                result.getValue().get();
                started.put(result.getKey(), moves.getOrDefault(result.getKey(), ""));
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof ReplicaNotAvailableException)) {
                    throw new CommandException("Failed to alter dir for %s: %s"
                            .formatted(
                                    result.getKey(),
                                    e.getCause() == null
                                            ? e.getMessage()
                                            : e.getCause().getMessage()));
                }
            }
        }
        return started;
    }

    /** Prints the status of each move. */
    void verify(Map<TopicPartitionReplica, String> target, Map<TopicPartitionReplica, ReplicaLogDirInfo> found) {
        if (target.isEmpty()) {
            return;
        }

        sorted(target).forEach((replica, directory) -> out.println(status(replica, directory, found.get(replica))));
        out.println();
    }

    static String status(TopicPartitionReplica replica, String target, @Nullable ReplicaLogDirInfo info) {
        TopicPartition at = new TopicPartition(replica.topic(), replica.partition());
        @Nullable String current = info == null ? null : info.getCurrentReplicaLogDir();
        @Nullable String future = info == null ? null : info.getFutureReplicaLogDir();
        if (current == null) {
            return "Partition %s is not found in any live log dir on broker %d. There is likely an offline log directory on the broker."
                    .formatted(at, replica.brokerId());
        }
        if (target.equals(future)) {
            return "Reassignment of replica %s is still in progress.".formatted(replica);
        }
        if (future != null) {
            return "Partition %s on broker %d is being moved to log dir %s instead of %s."
                    .formatted(at, replica.brokerId(), future, target);
        }
        return target.equals(current)
                ? "Reassignment of replica %s completed successfully.".formatted(replica)
                : "Partition %s on broker %d is not being moved from log dir %s to %s."
                        .formatted(at, replica.brokerId(), current, target);
    }

    private static Map<TopicPartitionReplica, String> sorted(Map<TopicPartitionReplica, String> moves) {
        Map<TopicPartitionReplica, String> sorted = new TreeMap<>(ORDER);
        sorted.putAll(moves);
        return sorted;
    }

    private static String join(Collection<TopicPartitionReplica> replicas) {
        return replicas.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
