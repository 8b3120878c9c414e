package io.odradek.tools.partitions;

import io.odradek.tools.cli.Launcher;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Waits for admin client results, for commands that monitor a cluster while topics are created and deleted. */
public final class AdminResults {
    private AdminResults() {}

    /** Waits up to the client's own timeout, and throws the unwrapped exception. */
    public static <T> T of(Future<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause
                    ? cause
                    : new KafkaException(Launcher.errorMessage(e), e);
        }
    }

    /** Omits the results of topics that no longer exist. */
    public static <K, V> Map<K, V> ofExisting(Map<K, KafkaFuture<V>> futures) {
        Map<K, V> found = new HashMap<>();
        futures.forEach((key, future) -> {
            try {
                found.put(key, of(future));
            } catch (UnknownTopicOrPartitionException _) {
                // It was deleted after it was listed.
            }
        });
        return found;
    }

    /** All topic names, including internal ones. */
    public static Set<String> topics(Admin admin) {
        return of(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    }

    public static SortedMap<TopicPartition, PartitionPlacement> placements(Admin admin, Collection<String> topics) {
        SortedMap<TopicPartition, PartitionPlacement> all = new TreeMap<>(PartitionJson.ORDER);
        ofExisting(admin.describeTopics(topics).topicNameValues()).forEach((topic, described) -> {
            for (TopicPartitionInfo p : described.partitions()) {
                int leader = p.leader() == null
                        ? PartitionPlacement.NO_LEADER
                        : p.leader().id();
                all.put(
                        new TopicPartition(topic, p.partition()),
                        new PartitionPlacement(ids(p.replicas()), ids(p.isr()), leader));
            }
        });
        return all;
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
