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
 * Refuses a {@code cordoned.log.dirs} with a path that is not a log directory of its broker, before it is forwarded to the controller,
 * which knows no paths. Admin clients send a broker's configs to that broker; any other node accepts only {@code *}.
 *
 * @param properties this broker's static configuration; empty on a controller listener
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
        problems(request)
                .findFirst()
                .ifPresentOrElse(
                        problem ->
                                responder.reply(delegate.failure(context, request, ErrorCode.INVALID_REQUEST, problem)
                                        .orElseThrow()),
                        () -> delegate.handle(context, request, responder));
    }

    private Stream<String> problems(Request request) {
        if (request instanceof AlterConfigsRequest all) {
            return all.resources().stream()
                    .flatMap(resource -> resource.configs().stream()
                            .flatMap(config -> problem(
                                    resource.resourceType(), resource.resourceName(), config.name(), config.value())));
        }
        return ((IncrementalAlterConfigsRequest) request)
                .resources().stream()
                        .flatMap(resource -> resource.configs().stream()
                                .filter(config -> config.configOperation() == SET || config.configOperation() == APPEND)
                                .flatMap(config -> problem(
                                        resource.resourceType(),
                                        resource.resourceName(),
                                        config.name(),
                                        config.value())));
    }

    private Stream<String> problem(byte type, String broker, String key, @Nullable String value) {
        // The controller refuses a cluster-wide value.
        if (type != ConfigResource.Type.BROKER.code()
                || broker.isEmpty()
                || !key.equals(LogKeys.CORDONED.name())
                || value == null) {
            return Stream.empty();
        }
        return (broker.equals(Integer.toString(nodeId)) && !properties.isEmpty()
                        ? Cordons.problem(value, properties)
                        : Cordons.problemElsewhere(value))
                .stream();
    }
}
