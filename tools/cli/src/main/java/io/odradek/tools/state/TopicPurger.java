package io.odradek.tools.state;

import io.odradek.common.id.KafkaUuid;
import io.odradek.common.undelete.DeletedTopicAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;

/** Purges deleted topics, and finds out where copies of their records remain. Blocks. */
public final class TopicPurger {
    private final DeletedTopicsClient client;
    private final ClusterReader cluster;

    public TopicPurger(Admin admin) {
        this.client = new DeletedTopicsClient(admin);
        this.cluster = new ClusterReader(admin);
    }

    /** Returns sentences that say which copies remain, and until when. */
    public List<String> purge(List<DeletedTopicAddress> topics) throws ExecutionException, InterruptedException {
        boolean hasPredecessor = client.list().get().hasPredecessor();
        Collection<Node> brokers = cluster.registeredBrokers();
        client.purge(topics).get();

        List<String> lines = new ArrayList<>(List.of("Running brokers erase their copies within a minute."));
        try {
            lines.addAll(unreachable(
                    brokers,
                    cluster.logDirs(brokers.stream()
                            .filter(broker -> !broker.isFenced())
                            .map(Node::id)
                            .toList())));
        } catch (KafkaException e) {
            // The purge has happened, so this must not fail it.
            lines.addAll(unreachable(brokers, Map.of()));
            lines.add("Failed to check for offline log directories, which keep their copies: " + e.getMessage());
        }
        lines.add(
                "Copies in a bucket remain until the backups that need them have expired and remote.log.delete.grace.ms has passed.");
        if (hasPredecessor) {
            topics.forEach(topic -> lines.add(
                    "This cluster was restored or recovered, so its predecessor's directory in the bucket may have copies too. Erase those on a controller with kafka-storage.sh backup --config server.properties --erase=%s"
                            .formatted(KafkaUuid.print(topic.id()))));
        }
        return lines;
    }

    /** Names the brokers and log directories that cannot erase their copies now. */
    static List<String> unreachable(Collection<Node> brokers, Map<Integer, List<LogDirView>> logDirs) {
        List<String> lines = new ArrayList<>();
        brokers.stream()
                .filter(Node::isFenced)
                .map(Node::id)
                .sorted()
                .forEach(id -> lines.add("Broker %d is down, and keeps its copies until it returns.".formatted(id)));
        new TreeMap<>(logDirs)
                .forEach((id, directories) -> directories.stream()
                        .filter(LogDirView::failed)
                        .forEach(directory ->
                                lines.add("Broker %d keeps its copies in %s until that directory is online again."
                                        .formatted(id, directory.path()))));
        return lines;
    }
}
