package io.odradek.controller.runtime;

import io.odradek.controller.image.ClusterImage;
import io.odradek.log.shard.Shard;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Authorizes a forwarded request on the active controller, as the client that sent it. Confined to the controller's
 * event loop.
 */
public interface ForwardAuthorizer {
    /**
     * Responds exactly once, now or later.
     *
     * @param execute runs the part of the request that is allowed
     */
    void authorize(
            ForwardRequest request,
            BiConsumer<ForwardRequest, Consumer<ForwardResponse>> execute,
            Consumer<ForwardResponse> respond);

    /** Creates the authorizer of one controller. */
    interface Factory {
        /**
         * @param committed the controller's metadata; called on its event loop
         */
        ForwardAuthorizer create(Shard shard, Supplier<ClusterImage> committed);
    }
}
