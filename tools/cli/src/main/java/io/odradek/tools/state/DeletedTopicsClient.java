package io.odradek.tools.state;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.DeletedTopicSummary;
import io.odradek.common.undelete.UndeleteProtocol;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Lists, restores and purges deleted topics through an admin client; see {@link UndeleteProtocol}. The futures fail with
 * the admin client's usual exceptions. Thread-safe.
 */
public final class DeletedTopicsClient {
    private final Admin admin;

    /**
     * The deleted topics that the client may describe.
     *
     * @param retentionMs how long a topic that is deleted now is retained; 0 if it is not
     * @param warning why deleted topics are not retained although that is configured; empty otherwise
     * @param topics by name, and the most recently deleted first
     * @param hasPredecessor whether the bucket may have the directory of a cluster that this one has replaced
     */
    public record Listing(long retentionMs, String warning, List<DeletedTopicSummary> topics, boolean hasPredecessor) {}

    public DeletedTopicsClient(Admin admin) {
        this.admin = admin;
    }

    /** A broker without this feature, such as Apache Kafka's, yields an empty listing with a warning. */
    public CompletableFuture<Listing> list() {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, UndeleteProtocol.LISTING);
        return future(admin.describeConfigs(List.of(resource)).all())
                .thenApply(all -> listing(Objects.requireNonNull(all.get(resource))))
                .exceptionallyCompose(failure -> isUnsupported(failure)
                        ? CompletableFuture.completedFuture(new Listing(
                                0, "The broker that responded cannot retain deleted topics.", List.of(), false))
                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean isUnsupported(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof InvalidTopicException
                || cause instanceof UnknownTopicOrPartitionException
                || cause instanceof TopicAuthorizationException;
    }

    private static Listing listing(Config config) {
        List<DeletedTopicSummary> topics = config.entries().stream()
                .flatMap(entry -> DeletedTopicAddress.parse(entry.name()).stream()
                        .map(address -> DeletedTopicSummary.decode(address, entry.value())))
                .sorted(Comparator.comparing(DeletedTopicSummary::name).thenComparingLong(topic -> -topic.deletedMs()))
                .toList();
        ConfigEntry retention = config.get(UndeleteProtocol.RETENTION_MS);
        ConfigEntry warning = config.get(UndeleteProtocol.WARNING);
        return new Listing(
                retention == null ? 0 : Long.parseLong(retention.value()),
                warning == null ? "" : warning.value(),
                topics,
                config.get(UndeleteProtocol.HAS_PREDECESSOR) != null);
    }

    /**
     * Restores a deleted topic. Its partitions get their leaders shortly after the future completes.
     *
     * @param name its former name, or another that is free
     * @param configs override the configs that it had
     * @param acceptDataLoss whether to proceed although some partitions have no complete replica
     */
    public CompletableFuture<Void> restore(
            DeletedTopicAddress topic, String name, Map<String, String> configs, boolean acceptDataLoss) {
        Map<String, String> all = new TreeMap<>(configs);
        all.put(UndeleteProtocol.RESTORE_FROM, topic.toString());
        if (acceptDataLoss) {
            all.put(UndeleteProtocol.ACCEPT_DATA_LOSS, "true");
        }
        NewTopic request = new NewTopic(name, Optional.empty(), Optional.empty()).configs(all);
        return future(admin.createTopics(List.of(request)).all());
    }

    /** Removes deleted topics for good. */
    public CompletableFuture<Void> purge(Collection<DeletedTopicAddress> topics) {
        return future(admin.deleteTopics(
                        topics.stream().map(DeletedTopicAddress::toString).toList())
                .all());
    }

    private static <T> CompletableFuture<T> future(KafkaFuture<T> result) {
        return result.toCompletionStage().toCompletableFuture();
    }
}
