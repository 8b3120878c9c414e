package io.odradek.broker.mirror.host;

import io.odradek.broker.net.handler.RequestContext;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorResult;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The active controller, as mirrors see it. Thread-safe; futures complete on any thread. */
public interface MirrorController {
    /** @param client null for a command of the broker itself */
    CompletableFuture<MirrorResult> submit(@Nullable RequestContext client, MirrorCommand command);

    /** Completes with metadata that has everything that was committed before this call. */
    CompletableFuture<ClusterImage> latestImage();
}
