package io.odradek.broker.api.admin;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import io.odradek.wire.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Handles IncrementalAlterConfigs. Log levels of this process are changed locally (KIP-412); all other resources are
 * forwarded to the active controller.
 */
record AlterLoggersHandler(ForwardHandler<IncrementalAlterConfigsRequest> delegate, LogLevels levels, int nodeId)
        implements ApiHandler<IncrementalAlterConfigsRequest> {
    static final byte BROKER_LOGGER = 8;
    private static final byte SET = 0;
    private static final byte DELETE = 1;

    @Override
    public ApiKey key() {
        return delegate.key();
    }

    @Override
    public void handle(RequestContext context, IncrementalAlterConfigsRequest request, Responder responder) {
        List<AlterConfigsResource> forwarded = new ArrayList<>();
        List<AlterConfigsResourceResponse> results = new ArrayList<>();
        for (AlterConfigsResource resource : request.resources()) {
            if (resource.resourceType() == BROKER_LOGGER) {
                results.add(alter(resource, request.validateOnly()));
            } else {
                forwarded.add(resource);
            }
        }
        if (results.isEmpty()) {
            delegate.handle(context, request, responder);
        } else if (forwarded.isEmpty()) {
            responder.reply(response(results));
        } else {
            delegate.forward(
                    context, new IncrementalAlterConfigsRequest(forwarded, request.validateOnly()), response -> {
                        results.addAll(((IncrementalAlterConfigsResponse) response).responses());
                        responder.reply(response(results));
                    });
        }
    }

    private AlterConfigsResourceResponse alter(AlterConfigsResource resource, boolean validateOnly) {
        if (!resource.resourceName().equals(Integer.toString(nodeId))) {
            return response(
                    resource,
                    ErrorCode.INVALID_REQUEST,
                    "Broker %d cannot change the loggers of broker %s; send the request to that broker."
                            .formatted(nodeId, resource.resourceName()));
        }
        for (AlterableConfig config : resource.configs()) {
            Optional<String> problem = config.configOperation() == SET || config.configOperation() == DELETE
                    ? levels.validate(config.name(), level(config))
                    : Optional.of("A log level is not a list, so APPEND and SUBTRACT are not allowed.");
            if (problem.isPresent()) {
                return response(resource, ErrorCode.INVALID_CONFIG, problem.get());
            }
        }
        if (!validateOnly) {
            resource.configs().forEach(config -> levels.set(config.name(), level(config)));
        }
        return response(resource, ErrorCode.NONE, "");
    }

    private static String level(AlterableConfig config) {
        return config.configOperation() == DELETE ? "" : Objects.requireNonNullElse(config.value(), "none");
    }

    private static AlterConfigsResourceResponse response(
            AlterConfigsResource resource, ErrorCode error, String message) {
        return new AlterConfigsResourceResponse(
                error.code(), message.isEmpty() ? null : message, resource.resourceType(), resource.resourceName());
    }

    private static IncrementalAlterConfigsResponse response(List<AlterConfigsResourceResponse> responses) {
        return IncrementalAlterConfigsResponse.builder().responses(responses).build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, IncrementalAlterConfigsRequest request, ErrorCode error, String message) {
        return delegate.failure(context, request, error, message);
    }
}
