package io.odradek.broker.app;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.controller.image.BrokerImage;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Detects when a starting broker's metadata has become current: it contains the registration of this incarnation, and so
 * everything that was committed before the start. Until then the broker must serve no request, because it would report
 * existing topics, configs, ACLs and credentials as missing.
 */
public final class MetadataCatchUp {
    private MetadataCatchUp() {}

    /** Call before the broker starts to follow the metadata. The result completes on the control event loop. */
    public static CompletableFuture<Void> of(MetadataView view, int nodeId, UUID incarnationId) {
        CompletableFuture<Void> caughtUp = new CompletableFuture<>();
        MetadataListener listener = (image, _) -> {
            @Nullable BrokerImage self = image.brokers().get(nodeId);
            if (self != null && self.incarnationId().equals(incarnationId)) {
                caughtUp.complete(null);
            }
        };
        view.addListener(listener);
        return caughtUp.thenRun(() -> view.removeListener(listener));
    }
}
