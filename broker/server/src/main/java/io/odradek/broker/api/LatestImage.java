package io.odradek.broker.api;

import io.odradek.broker.metadata.MetadataOffsetWaiters;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.controller.image.ClusterImage;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Gives the broker's metadata once it includes all that the active controller had committed at the call. Thread-safe.
 *
 * @param own the broker's own request context
 */
public record LatestImage(
        RequestContext own, ControllerForwarder forwarder, MetadataView view, MetadataOffsetWaiters waits) {
    private static final long VISIBILITY_TIMEOUT_MS = 2_000;

    /** @param failure makes the exception for a message */
    public CompletableFuture<ClusterImage> get(Function<String, ? extends RuntimeException> failure) {
        var result = new CompletableFuture<ClusterImage>();
        var _ = forwarder.controllerOffset(own).whenComplete((offset, unanswered) -> {
            if (unanswered != null) {
                result.completeExceptionally(failure.apply("The active controller did not respond."));
                return;
            }
            waits.awaitOffset(offset, VISIBILITY_TIMEOUT_MS, () -> {
                ClusterImage image = view.current();
                var _ = image.offset() >= offset
                        ? result.complete(image)
                        : result.completeExceptionally(failure.apply("The broker is behind with the metadata."));
            });
        });
        return result;
    }
}
