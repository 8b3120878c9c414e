package io.odradek.broker.api;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.message.ListPartitionReassignmentsRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The schema registry's requests to the controller while {@code _schemas} does not exist. Thread-safe.
 *
 * @param context the broker's own request context
 */
public record SchemasTopicCreator(
        RequestContext context,
        MetadataView metadata,
        InternalTopicCreator topics,
        InternalTopicCreator.TopicSpec spec,
        ControllerForwarder.Target controller) {
    private static final int TIMEOUT_MS = 2_000;

    /** Starts creating the topic. Returns why the previous attempt failed, or an empty string. */
    public String create() {
        topics.create(context, spec, metadata.current().brokers().size());
        String failure = topics.lastFailure(spec);
        return failure.isEmpty() ? "" : failure + " (" + spec.replicasKey() + "=" + spec.replicas() + ")";
    }

    /** The active controller's metadata offset, which it returns with any response; this request has no other effect. */
    public CompletableFuture<Long> controllerOffset() {
        return controllerOffset(context, controller);
    }

    public static CompletableFuture<Long> controllerOffset(
            RequestContext context, ControllerForwarder.Target controller) {
        ForwardRequest request = ControllerForwarder.envelope(
                        new ListPartitionReassignmentsRequest(TIMEOUT_MS, List.of()), (short) 0)
                .setPrincipal(context.principal())
                .setClientId(context.clientId())
                .setInternal(true)
                .build();
        return controller.forward(request, TIMEOUT_MS).thenApply(response -> {
            if (response.getErrorCode() != 0) {
                throw new IllegalStateException(
                        "The controller returned " + ErrorCode.forCode(response.getErrorCode()));
            }
            return response.getMetadataOffset();
        });
    }
}
