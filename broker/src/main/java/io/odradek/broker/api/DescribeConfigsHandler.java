package io.odradek.broker.api;

import io.odradek.broker.api.ConfigRow.Wish;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.TopicNames;
import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.Responder;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.config.ClientMetricsKeys;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.ConfigSource;
import io.odradek.controller.image.config.GroupOwnKeys;
import io.odradek.controller.image.config.ResourceKey;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.config.TopicConfigs.Candidate;
import io.odradek.controller.image.config.TopicKeys;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeConfigsRequest;
import io.odradek.wire.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.odradek.wire.message.DescribeConfigsResponse;
import io.odradek.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.odradek.wire.message.DescribeConfigsResponse.DescribeConfigsResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * DescribeConfigs: configs of topics, groups and this broker: values, where they come from, and
 * what they mean.
 */
public final class DescribeConfigsHandler implements ApiHandler<DescribeConfigsRequest> {
    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte CLIENT_METRICS = 16;
    private static final byte GROUP = 32;

    private final MetadataView metadata;
    private final TopicConfigs configs;
    private final LogLevels levels;
    private final int nodeId;

    public DescribeConfigsHandler(MetadataView metadata, TopicConfigs configs, LogLevels levels, int nodeId) {
        this.metadata = metadata;
        this.configs = configs;
        this.levels = levels;
        this.nodeId = nodeId;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_CONFIGS;
    }

    @Override
    public short minVersion() {
        return 0;
    }

    @Override
    public short maxVersion() {
        return 4;
    }

    @Override
    public void handle(RequestContext context, DescribeConfigsRequest request, Responder responder) {
        ClusterImage image = metadata.current();
        Wish wish = new Wish(request.includeSynonyms(), request.includeDocumentation(), context.apiVersion() == 0);
        responder.reply(DescribeConfigsResponse.builder()
                .results(request.resources().stream()
                        .map(resource -> describe(image, resource, wish))
                        .toList())
                .build());
    }

    private DescribeConfigsResult describe(ClusterImage image, DescribeConfigsResource resource, Wish wish) {
        String name = resource.resourceName();
        return switch (resource.resourceType()) {
            case TOPIC -> topic(image, resource, wish);
            case BROKER, AlterLoggersHandler.BROKER_LOGGER -> {
                boolean loggers = resource.resourceType() != BROKER;
                if (name.isEmpty() && !loggers) {
                    yield done(resource, clusterDefaults(image, resource, wish));
                }
                if (!name.equals(Integer.toString(nodeId))) {
                    yield failed(
                            resource,
                            ErrorCode.INVALID_REQUEST,
                            "This is broker %d and cannot describe broker %s: ask that one.".formatted(nodeId, name));
                }
                yield done(resource, loggers ? loggers(resource) : broker(image, resource, wish));
            }
            case CLIENT_METRICS ->
                name.isEmpty()
                        ? nameless(resource, "Client metrics subscription name")
                        : done(
                                resource,
                                own(
                                        image,
                                        new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name),
                                        ClientMetricsKeys.all(),
                                        resource,
                                        wish));
            case GROUP ->
                name.isEmpty()
                        ? nameless(resource, "Group name")
                        : done(resource, own(image, ConfigResource.group(name), GroupOwnKeys.all(), resource, wish));
            default ->
                failed(
                        resource,
                        ErrorCode.INVALID_REQUEST,
                        "There is no resource type %d: topics are 2, brokers 4, their loggers 8, client metrics 16, groups 32."
                                .formatted(resource.resourceType()));
        };
    }

    private DescribeConfigsResult topic(ClusterImage image, DescribeConfigsResource resource, Wish wish) {
        String name = resource.resourceName();
        if (!TopicNames.isLegal(name)) {
            return failed(resource, ErrorCode.INVALID_TOPIC_EXCEPTION, "'" + name + "' is no topic name.");
        }
        if (image.topic(name).isEmpty()) {
            return failed(resource, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic '" + name + "'.");
        }
        return done(resource, own(image, ConfigResource.topic(name), TopicKeys.all(), resource, wish));
    }

    /** What may be set for the resource itself. */
    private List<DescribeConfigsResourceResult> own(
            ClusterImage image,
            ConfigResource of,
            Map<String, ResourceKey<?>> keys,
            DescribeConfigsResource asked,
            Wish wish) {
        ConfigSource source = ConfigSource.ofOwn(of.type());
        Map<String, String> set = image.configsOf(of);
        List<DescribeConfigsResourceResult> rows = new ArrayList<>();
        for (ResourceKey<?> key : keys.values()) {
            if (wanted(asked, key.name()) && (key.key().isShownUnset() || set.containsKey(key.name()))) {
                rows.add(ConfigRow.of(key.key(), configs.candidates(image, of, key), source, false, wish));
            }
        }
        addForeign(rows, set.keySet(), keys.keySet(), asked, source);
        return rows;
    }

    private static DescribeConfigsResult nameless(DescribeConfigsResource resource, String what) {
        return failed(resource, ErrorCode.INVALID_REQUEST, what + " must not be empty");
    }

    private List<DescribeConfigsResourceResult> loggers(DescribeConfigsResource resource) {
        return levels.all().entrySet().stream()
                .filter(logger -> wanted(resource, logger.getKey()))
                .map(logger -> ConfigRow.logger(logger.getKey(), logger.getValue()))
                .toList();
    }

    private List<DescribeConfigsResourceResult> broker(
            ClusterImage image, DescribeConfigsResource resource, Wish wish) {
        List<DescribeConfigsResourceResult> rows = new ArrayList<>();
        Map<String, ConfigKey<?>> keys = configs.brokerKeys(image);
        for (ConfigKey<?> key : keys.values()) {
            if (wanted(resource, key.name())) {
                rows.add(ConfigRow.of(
                        key, configs.candidates(image, key), ConfigSource.DYNAMIC_BROKER, key.readOnly(), wish));
            }
        }
        addForeign(
                rows,
                image.configsOf(ConfigResource.broker(nodeId)).keySet(),
                keys.keySet(),
                resource,
                ConfigSource.DYNAMIC_BROKER);
        return rows;
    }

    private List<DescribeConfigsResourceResult> clusterDefaults(
            ClusterImage image, DescribeConfigsResource resource, Wish wish) {
        List<DescribeConfigsResourceResult> rows = new ArrayList<>();
        Map<String, String> set = image.configsOf(ConfigResource.brokerDefault());
        ConfigSource own = ConfigSource.DYNAMIC_DEFAULT_BROKER;
        Map<String, ConfigKey<?>> keys = configs.brokerKeys(image);
        for (ConfigKey<?> key : keys.values()) {
            @Nullable String text = set.get(key.name());
            if (text != null && wanted(resource, key.name())) {
                boolean usable = !key.readOnly() && key.problem(text).isEmpty();
                rows.add(ConfigRow.of(key, List.of(new Candidate(key.name(), text, own, usable)), own, false, wish));
            }
        }
        addForeign(rows, set.keySet(), keys.keySet(), resource, own);
        return rows;
    }

    /** What another version set and this one does not know: shown, so that it can be removed. */
    private static void addForeign(
            List<DescribeConfigsResourceResult> rows,
            Set<String> set,
            Set<String> known,
            DescribeConfigsResource resource,
            ConfigSource source) {
        set.stream()
                .filter(name -> !known.contains(name) && wanted(resource, name))
                .sorted()
                .forEach(name -> rows.add(ConfigRow.foreign(name, source)));
    }

    private static boolean wanted(DescribeConfigsResource resource, String name) {
        @Nullable List<String> keys = resource.configurationKeys();
        return keys == null || keys.contains(name);
    }

    private static DescribeConfigsResult done(
            DescribeConfigsResource resource, List<DescribeConfigsResourceResult> configs) {
        return DescribeConfigsResult.builder()
                .resourceType(resource.resourceType())
                .resourceName(resource.resourceName())
                .errorMessage(null)
                .configs(configs)
                .build();
    }

    private static DescribeConfigsResult failed(DescribeConfigsResource resource, ErrorCode error, String message) {
        return DescribeConfigsResult.builder()
                .resourceType(resource.resourceType())
                .resourceName(resource.resourceName())
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DescribeConfigsRequest request, ErrorCode error, String message) {
        return Optional.of(DescribeConfigsResponse.builder()
                .results(request.resources().stream()
                        .map(r -> failed(r, error, message))
                        .toList())
                .build());
    }
}
