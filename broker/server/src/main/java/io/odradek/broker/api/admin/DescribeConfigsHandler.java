package io.odradek.broker.api.admin;

import io.odradek.broker.api.admin.DescribeConfigsEntry.Options;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.TopicNames;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.config.ClientMetricsKeys;
import io.odradek.config.PerGroupKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ResourceKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.config.ConfigSource;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.config.TopicConfigs.Candidate;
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
 * Handles DescribeConfigs for topics, groups, client metrics subscriptions and this broker: returns values, sources and
 * documentation.
 */
public record DescribeConfigsHandler(MetadataView metadata, TopicConfigs configs, LogLevels levels, int nodeId)
        implements ApiHandler<DescribeConfigsRequest> {
    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte CLIENT_METRICS = 16;
    private static final byte GROUP = 32;

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_CONFIGS;
    }

    @Override
    public void handle(RequestContext context, DescribeConfigsRequest request, Responder responder) {
        ClusterImage image = metadata.current();
        Options options =
                new Options(request.includeSynonyms(), request.includeDocumentation(), context.apiVersion() == 0);
        responder.reply(DescribeConfigsResponse.builder()
                .results(request.resources().stream()
                        .map(resource -> describe(image, resource, options))
                        .toList())
                .build());
    }

    private DescribeConfigsResult describe(ClusterImage image, DescribeConfigsResource resource, Options options) {
        String name = resource.resourceName();
        return switch (resource.resourceType()) {
            case TOPIC -> topic(image, resource, options);
            case BROKER, AlterLoggersHandler.BROKER_LOGGER -> {
                boolean loggers = resource.resourceType() != BROKER;
                if (name.isEmpty() && !loggers) {
                    yield success(resource, clusterDefaults(image, resource, options));
                }
                if (!name.equals(Integer.toString(nodeId))) {
                    yield failed(
                            resource,
                            ErrorCode.INVALID_REQUEST,
                            "Broker %d cannot describe broker %s; send the request to that broker."
                                    .formatted(nodeId, name));
                }
                yield success(resource, loggers ? loggers(resource) : broker(image, resource, options));
            }
            case CLIENT_METRICS ->
                name.isEmpty()
                        ? emptyNameError(resource, "Client metrics subscription name")
                        : success(
                                resource,
                                resourceConfigs(
                                        image,
                                        new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name),
                                        ClientMetricsKeys.all(),
                                        resource,
                                        options));
            case GROUP ->
                name.isEmpty()
                        ? emptyNameError(resource, "Group name")
                        : success(
                                resource,
                                resourceConfigs(
                                        image, ConfigResource.group(name), PerGroupKeys.all(), resource, options));
            default ->
                failed(
                        resource,
                        ErrorCode.INVALID_REQUEST,
                        ("Unknown resource type %d; expected 2 (topic), 4 (broker), 8 (broker logger), 16"
                                        + " (client metrics) or 32 (group).")
                                .formatted(resource.resourceType()));
        };
    }

    private DescribeConfigsResult topic(ClusterImage image, DescribeConfigsResource resource, Options options) {
        String name = resource.resourceName();
        if (name.equals(UndeleteProtocol.LISTING)) {
            return success(resource, DeletedTopicListing.entries(image, configs));
        }
        if (!TopicNames.isLegal(name)) {
            return failed(resource, ErrorCode.INVALID_TOPIC_EXCEPTION, "'" + name + "' is not a valid topic name.");
        }
        if (image.topic(name).isEmpty()) {
            return failed(resource, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic '" + name + "'.");
        }
        return success(
                resource, resourceConfigs(image, ConfigResource.topic(name), TopicKeys.all(), resource, options));
    }

    /** Describes the configs that can be set on the resource itself. */
    private List<DescribeConfigsResourceResult> resourceConfigs(
            ClusterImage image,
            ConfigResource configResource,
            Map<String, ResourceKey<?>> keys,
            DescribeConfigsResource requested,
            Options options) {
        ConfigSource source = ConfigSource.ofOwn(configResource.type());
        Map<String, String> set = image.configsOf(configResource);
        List<DescribeConfigsResourceResult> entries = new ArrayList<>();
        for (ResourceKey<?> key : keys.values()) {
            if (isRequested(requested, key.name()) && (key.key().isListedWhenUnset() || set.containsKey(key.name()))) {
                entries.add(DescribeConfigsEntry.of(
                        key.key(), configs.candidates(image, configResource, key), source, false, options));
            }
        }
        addUnknown(entries, set.keySet(), keys.keySet(), requested, source);
        return entries;
    }

    private static DescribeConfigsResult emptyNameError(DescribeConfigsResource resource, String what) {
        return failed(resource, ErrorCode.INVALID_REQUEST, what + " must not be empty");
    }

    private List<DescribeConfigsResourceResult> loggers(DescribeConfigsResource resource) {
        return levels.all().entrySet().stream()
                .filter(logger -> isRequested(resource, logger.getKey()))
                .map(logger -> DescribeConfigsEntry.logger(logger.getKey(), logger.getValue()))
                .toList();
    }

    private List<DescribeConfigsResourceResult> broker(
            ClusterImage image, DescribeConfigsResource resource, Options options) {
        List<DescribeConfigsResourceResult> entries = new ArrayList<>();
        Map<String, ConfigKey<?>> keys = configs.brokerKeys(image);
        for (ConfigKey<?> key : keys.values()) {
            if (isRequested(resource, key.name())) {
                entries.add(DescribeConfigsEntry.of(
                        key, configs.candidates(image, key), ConfigSource.DYNAMIC_BROKER, key.readOnly(), options));
            }
        }
        addUnknown(
                entries,
                image.configsOf(ConfigResource.broker(nodeId)).keySet(),
                keys.keySet(),
                resource,
                ConfigSource.DYNAMIC_BROKER);
        return entries;
    }

    private List<DescribeConfigsResourceResult> clusterDefaults(
            ClusterImage image, DescribeConfigsResource resource, Options options) {
        List<DescribeConfigsResourceResult> entries = new ArrayList<>();
        Map<String, String> set = image.configsOf(ConfigResource.brokerDefault());
        ConfigSource own = ConfigSource.DYNAMIC_DEFAULT_BROKER;
        Map<String, ConfigKey<?>> keys = configs.brokerKeys(image);
        for (ConfigKey<?> key : keys.values()) {
            @Nullable String text = set.get(key.name());
            if (text != null && isRequested(resource, key.name())) {
                boolean usable = !key.readOnly() && key.problem(text).isEmpty();
                entries.add(DescribeConfigsEntry.of(
                        key, List.of(new Candidate(key.name(), text, own, usable)), own, false, options));
            }
        }
        addUnknown(entries, set.keySet(), keys.keySet(), resource, own);
        return entries;
    }

    /** Adds configs that another release set and this one does not know, so that they can be found and removed. */
    private static void addUnknown(
            List<DescribeConfigsResourceResult> entries,
            Set<String> set,
            Set<String> known,
            DescribeConfigsResource resource,
            ConfigSource source) {
        set.stream()
                .filter(name -> !known.contains(name) && isRequested(resource, name))
                .sorted()
                .forEach(name -> entries.add(DescribeConfigsEntry.unknown(name, source)));
    }

    private static boolean isRequested(DescribeConfigsResource resource, String name) {
        @Nullable List<String> keys = resource.configurationKeys();
        return keys == null || keys.contains(name);
    }

    private static DescribeConfigsResult success(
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
