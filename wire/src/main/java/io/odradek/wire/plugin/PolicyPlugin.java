package io.odradek.wire.plugin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A {@code CreateTopicPolicy} or an {@code AlterConfigPolicy}. */
public interface PolicyPlugin<T> {
    /** For each item, in order, why it violates the policy; empty where it is allowed. */
    CompletableFuture<List<Optional<String>>> validate(List<T> items);

    /** Either the two counts or the assignments are null. */
    record NewTopic(
            String name,
            @Nullable Integer partitions,
            @Nullable Short replicationFactor,
            @Nullable Map<Integer, List<Integer>> assignments,
            Map<String, String> configs) {}

    /**
     * @param resourceType the Kafka protocol's code
     * @param configs the keys that the request names, with their resulting values; null for a deleted key
     */
    record ConfigChange(byte resourceType, String resourceName, Map<String, @Nullable String> configs) {}
}
