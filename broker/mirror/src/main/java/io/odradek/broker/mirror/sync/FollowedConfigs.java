package io.odradek.broker.mirror.sync;

import com.google.re2j.Pattern;
import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.config.MirrorKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ResourceKey;
import io.odradek.controller.image.ConfigResource;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.message.DescribeConfigsRequest;
import io.odradek.wire.message.DescribeConfigsResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Decides which of a source topic's configs its mirror topic gets. */
record FollowedConfigs(SyncContext context) {
    private static final byte TOPIC = 2;
    private static final byte GROUP = 32;
    private static final byte DYNAMIC_GROUP_CONFIG = 8;
    private static final byte DYNAMIC_TOPIC_CONFIG = 1;
    private static final byte DEFAULT_CONFIG = 5;
    private static final int TOPICS_PER_REQUEST = 500;

    /** These describe a cluster's own replication, storage and tables. */
    private static final Pattern OWN = Pattern.compile(
            "min[.]insync[.].*|leaders[.]preference|unclean[.].*|.*[.]throttled[.]replicas|remote[.].*|local[.].*|flush[.].*|internal[.].*|iceberg[.].*");

    /** These decide which records a topic keeps and accepts, so they are copied even if nobody has set them at the source. */
    private static final List<ResourceKey<?>> INHERITED = List.of(
            TopicKeys.CLEANUP_POLICY,
            TopicKeys.RETENTION_MS,
            TopicKeys.RETENTION_BYTES,
            TopicKeys.DELETE_RETENTION_MS,
            TopicKeys.COMPACTION_LAG_MIN_MS,
            TopicKeys.MESSAGE_BYTES,
            TopicKeys.TIMESTAMP_TYPE);

    boolean isFollowed(String key) {
        return TopicKeys.all().containsKey(key) && !isLeftOut(key);
    }

    /** The overrides that each topic should have here. A topic is left out if the source does not describe it. */
    CompletableFuture<Map<String, Map<String, String>>> of(Collection<String> topics) {
        return Async.inChunks(List.copyOf(topics), _ -> 1, TOPICS_PER_REQUEST, chunk -> describe(TOPIC, chunk))
                .thenApply(results -> {
                    Map<String, Map<String, String>> overrides = new TreeMap<>();
                    results.stream()
                            .filter(result -> result.errorCode() == 0)
                            .forEach(result -> overrides.put(
                                    result.resourceName(), overrides(result.resourceName(), result.configs())));
                    return overrides;
                });
    }

    /** A sentence for each config that is set on one of the topics at the source, and does not exist here. */
    CompletableFuture<List<String>> unknown(Collection<String> topics) {
        return Async.inChunks(List.copyOf(topics), _ -> 1, TOPICS_PER_REQUEST, chunk -> describe(TOPIC, chunk))
                .thenApply(results -> results.stream()
                        .flatMap(result -> result.configs().stream()
                                .filter(config -> config.configSource() == DYNAMIC_TOPIC_CONFIG)
                                .map(DescribeConfigsResponse.DescribeConfigsResourceResult::name)
                                .filter(key -> !TopicKeys.all().containsKey(key) && !isLeftOut(key))
                                .map(key -> "'%s' has the config %s, which this cluster lacks."
                                        .formatted(result.resourceName(), key)))
                        .toList());
    }

    /** A sentence for each config that is set on one of the groups at the source, and not to the same value here. */
    CompletableFuture<List<String>> ofGroupsMissingHere(SourceConnection connection, Collection<String> groups) {
        // Group configs came with Kafka 4.0, like this version.
        List<String> asked = connection.highest(ApiKey.CONSUMER_GROUP_HEARTBEAT) < 1 ? List.of() : List.copyOf(groups);
        return Async.inChunks(asked, _ -> 1, TOPICS_PER_REQUEST, chunk -> describe(GROUP, chunk))
                .thenApply(results -> results.stream()
                        .flatMap(result -> result.configs().stream()
                                .filter(config -> config.configSource() == DYNAMIC_GROUP_CONFIG
                                        && !String.valueOf(config.value())
                                                .equalsIgnoreCase(context.host()
                                                        .image()
                                                        .configsOf(ConfigResource.group(result.resourceName()))
                                                        .get(config.name())))
                                .map(config -> "Group '%s' has %s=%s at the source: set it here with kafka-configs.sh."
                                        .formatted(result.resourceName(), config.name(), config.value())))
                        .toList());
    }

    private boolean isLeftOut(String key) {
        return OWN.matches(key) || context.settings().matches(MirrorKeys.CONFIGS_EXCLUDE, key);
    }

    private CompletableFuture<List<DescribeConfigsResponse.DescribeConfigsResult>> describe(
            byte type, List<String> names) {
        var resources = names.stream()
                .map(name -> new DescribeConfigsRequest.DescribeConfigsResource(type, name, null))
                .toList();
        return SourceClient.call(
                        context.source().any(),
                        new DescribeConfigsRequest(resources, false, false),
                        1,
                        4,
                        DescribeConfigsResponse.class)
                .thenApply(DescribeConfigsResponse::results);
    }

    private Map<String, String> overrides(
            String topic, List<DescribeConfigsResponse.DescribeConfigsResourceResult> configs) {
        Map<String, String> overrides = new TreeMap<>();
        for (DescribeConfigsResponse.DescribeConfigsResourceResult config : configs) {
            @Nullable ResourceKey<?> key = TopicKeys.all().get(config.name());
            @Nullable String value = config.value();
            if (key != null && value != null) {
                override(topic, key, value, config.configSource())
                        .ifPresent(found -> overrides.put(config.name(), found));
            }
        }
        return overrides;
    }

    private Optional<String> override(String topic, ResourceKey<?> key, String value, byte source) {
        boolean valid = key.key().problem(value).isEmpty();
        String normalized = valid ? key.key().normalize(value) : value;
        if (key.equals(TopicKeys.MIN_INSYNC)) {
            // It is only raised, so that an acknowledgement means no less after the move.
            return Optional.of(normalized)
                    .filter(_ -> valid && !context.settings().matches(MirrorKeys.CONFIGS_EXCLUDE, key.name()))
                    .filter(wanted -> Integer.parseInt(wanted) > Integer.parseInt(effective(topic, key)));
        }
        // An invalid value that matters is passed on, so that the controller reports it.
        boolean copied = source == DYNAMIC_TOPIC_CONFIG
                || ((INHERITED.contains(key) || (valid && source != DEFAULT_CONFIG))
                        && !normalized.equals(effective("", key)));
        return Optional.of(normalized).filter(_ -> copied && isFollowed(key.name()));
    }

    /** @param topic empty for the default of this cluster */
    private String effective(String topic, ResourceKey<?> key) {
        return key.key()
                .normalize(context.host()
                        .configs()
                        .effectiveCandidate(context.host().image(), topic, key)
                        .text());
    }
}
