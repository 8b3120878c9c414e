package io.odradek.broker.api.admin;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.DelegatingHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.config.LogKeys;
import io.odradek.config.node.Cordons;
import io.odradek.controller.image.ConfigResource;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.message.AlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a {@code cordoned.log.dirs} that names no log directory of this broker, before it is forwarded to the
 * controller, which knows no paths. Admin clients send a broker's configs to that broker.
 *
 * @param properties this broker's static configuration
 */
public record CordonChangeHandler<Q extends Request>(ApiHandler<Q> delegate, int nodeId, Map<String, String> properties)
        implements DelegatingHandler<Q> {
    private static final byte SET = 0;
    private static final byte APPEND = 2;

    public static HandlerRegistry around(HandlerRegistry all, int nodeId, Map<String, String> properties) {
        return all.wrap(
                handler -> handler.key() == ApiKey.ALTER_CONFIGS || handler.key() == ApiKey.INCREMENTAL_ALTER_CONFIGS
                        ? new CordonChangeHandler<>(handler, nodeId, properties)
                        : handler);
    }

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        addedCordons(request)
                .flatMap(value -> Cordons.problem(value, properties).stream())
                .findFirst()
                .ifPresentOrElse(
                        problem ->
                                responder.reply(delegate.failure(context, request, ErrorCode.INVALID_REQUEST, problem)
                                        .orElseThrow()),
                        () -> delegate.handle(context, request, responder));
    }

    private Stream<String> addedCordons(Request request) {
        if (request instanceof AlterConfigsRequest all) {
            return all.resources().stream()
                    .filter(resource -> isThisBroker(resource.resourceType(), resource.resourceName()))
                    .flatMap(resource -> resource.configs().stream())
                    .flatMap(config -> cordon(config.name(), config.value()));
        }
        return ((IncrementalAlterConfigsRequest) request)
                .resources().stream()
                        .filter(resource -> isThisBroker(resource.resourceType(), resource.resourceName()))
                        .flatMap(resource -> resource.configs().stream())
                        .filter(config -> config.configOperation() == SET || config.configOperation() == APPEND)
                        .flatMap(config -> cordon(config.name(), config.value()));
    }

    private boolean isThisBroker(byte type, String name) {
        return type == ConfigResource.Type.BROKER.code() && name.equals(Integer.toString(nodeId));
    }

    private static Stream<String> cordon(String key, @Nullable String value) {
        return key.equals(LogKeys.CORDONED.name()) ? Stream.ofNullable(value) : Stream.empty();
    }
}
