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

/** The admin client's answers, for commands that watch a cluster while topics come and go. */
public final class Replies {
    private Replies() {}

    /** Waits as long as the client's own timeout, and throws what the client says, unwrapped. */
    public static <T> T of(Future<T> reply) {
        try {
            return reply.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(Launcher.sentence(e), e);
        }
    }

    /** Without the answers about topics that are gone. */
    public static <K, V> Map<K, V> ofExisting(Map<K, KafkaFuture<V>> replies) {
        Map<K, V> found = new HashMap<>();
        replies.forEach((key, reply) -> {
            try {
                found.put(key, of(reply));
            } catch (UnknownTopicOrPartitionException _) {
                // It was deleted after it was listed.
            }
        });
        return found;
    }

    /** Internal ones, too. */
    public static Set<String> topics(Admin admin) {
        return of(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    }

    public static SortedMap<TopicPartition, Placement> placements(Admin admin, Collection<String> topics) {
        SortedMap<TopicPartition, Placement> all = new TreeMap<>(PartitionJson.ORDER);
        ofExisting(admin.describeTopics(topics).topicNameValues()).forEach((topic, described) -> {
            for (TopicPartitionInfo p : described.partitions()) {
                int leader =
                        p.leader() == null ? Placement.NO_LEADER : p.leader().id();
                all.put(
                        new TopicPartition(topic, p.partition()),
                        new Placement(ids(p.replicas()), ids(p.isr()), leader));
            }
        });
        return all;
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
