package io.odradek.broker.api.admin;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ListConfigResourcesRequest;
import io.odradek.wire.message.ListConfigResourcesResponse;
import io.odradek.wire.message.ListConfigResourcesResponse.ConfigResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Handles ListConfigResources (KIP-1142): lists the topics, groups, brokers and other resources that have configs. */
public record ListConfigResourcesHandler(MetadataView metadata) implements ApiHandler<ListConfigResourcesRequest> {
    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte BROKER_LOGGER = 8;
    private static final byte CLIENT_METRICS = 16;
    private static final byte GROUP = 32;
    private static final List<Byte> ALL = List.of(TOPIC, BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP);

    @Override
    public ApiKey key() {
        return ApiKey.LIST_CONFIG_RESOURCES;
    }

    @Override
    public void handle(RequestContext context, ListConfigResourcesRequest request, Responder responder) {
        // Version 0 lists only client metrics subscriptions.
        List<Byte> types = context.apiVersion() == 0 ? List.of(CLIENT_METRICS) : request.resourceTypes();
        if (!ALL.containsAll(types)) {
            responder.reply(failed(ErrorCode.UNSUPPORTED_VERSION));
            return;
        }
        ClusterImage image = metadata.current();
        List<ConfigResource> found = new ArrayList<>();
        for (byte type : types.isEmpty() ? ALL : types) {
            names(image, type).sorted().forEach(name -> found.add(new ConfigResource(name, type)));
        }
        responder.reply(
                ListConfigResourcesResponse.builder().configResources(found).build());
    }

    private static Stream<String> names(ClusterImage image, byte type) {
        return switch (type) {
            case TOPIC -> image.topicIds().keySet().stream();
            case BROKER, BROKER_LOGGER -> image.brokers().keySet().stream().map(id -> Integer.toString(id));
            default ->
                image.configs().keySet().stream()
                        .filter(resource -> resource.type().code() == type)
                        .map(io.odradek.controller.image.ConfigResource::name);
        };
    }

    private static ListConfigResourcesResponse failed(ErrorCode error) {
        return ListConfigResourcesResponse.builder().errorCode(error.code()).build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, ListConfigResourcesRequest request, ErrorCode error, String message) {
        return Optional.of(failed(error));
    }
}
