package io.odradek.sim.check;

import io.odradek.broker.app.BrokerCore;
import io.odradek.controller.ControllerCore;
import io.odradek.controller.image.ClusterImage;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that all nodes have the same metadata image at the same offset of the metadata log. */
public final class MetadataAgrees implements ClusterChecker {
    private static final int IMAGES_MAX = 2000;

    private record Seen(int host, ClusterImage image) {}

    private final Map<Long, Seen> images = new HashMap<>();
    private final Map<String, ClusterImage> last = new HashMap<>();

    @Override
    public void poll(List<SimHost> hosts) {
        for (SimHost host : hosts) {
            BrokerCore broker = host.broker();
            ControllerCore controller = host.controller();
            if (broker != null) {
                compare("broker " + host.id(), host.id(), broker.view().current());
            }
            if (controller != null) {
                compare("controller " + host.id(), host.id(), controller.committed());
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // Only avoids comparing an image with itself.
    private void compare(String node, int host, ClusterImage image) {
        if (last.put(node, image) == image) {
            return;
        }
        if (images.size() > IMAGES_MAX) {
            images.clear();
        }
        Seen other = images.putIfAbsent(image.offset(), new Seen(host, image));
        if (other != null && other.image != image && !other.image.equals(image)) {
            throw new Violation(
                    MetadataAgrees.class,
                    "%s has a different metadata image at offset %d than node %d: %s, not %s"
                            .formatted(node, image.offset(), other.host, image, other.image));
        }
    }
}
