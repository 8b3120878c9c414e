package io.odradek.broker.app;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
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
        return when(view, image -> isRegistered(image, nodeId, incarnationId));
    }

    /** Also waits until some broker is unfenced, or Kafka clients would see a cluster without brokers, in which no topic can be created. */
    public static CompletableFuture<Void> withBrokers(MetadataView view, int nodeId, UUID incarnationId) {
        return when(
                view,
                image -> isRegistered(image, nodeId, incarnationId)
                        && !image.brokers().values().stream().allMatch(BrokerImage::fenced));
    }

    private static boolean isRegistered(ClusterImage image, int nodeId, UUID incarnationId) {
        @Nullable BrokerImage self = image.brokers().get(nodeId);
        return self != null && self.incarnationId().equals(incarnationId);
    }

    private static CompletableFuture<Void> when(MetadataView view, Predicate<ClusterImage> condition) {
        CompletableFuture<Void> caughtUp = new CompletableFuture<>();
        MetadataListener listener = (image, _) -> {
            if (condition.test(image)) {
                caughtUp.complete(null);
            }
        };
        view.addListener(listener);
        return caughtUp.thenRun(() -> view.removeListener(listener));
    }
}
