package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class MetadataCatchUpTest {
    private final MetadataView view = new MetadataView();

    private void register(int id, UUID incarnation, boolean fenced) {
        ClusterImage before = view.current();
        long offset = before.offset() + 1;
        var broker = new BrokerImage(id, offset, incarnation, List.of(), "", fenced, false, List.of());
        view.publish(ImageDelta.between(before, before.apply(offset, 1, List.of(ImageRecords.broker(broker)))));
    }

    @Test
    void metadataFromThePreviousIncarnationIsNotCurrent() {
        var caughtUp = MetadataCatchUp.of(view, 1, new UUID(1, 2));

        register(1, new UUID(1, 1), true);
        assertFalse(caughtUp.isDone());
        register(1, new UUID(1, 2), true);
        assertTrue(caughtUp.isDone());
    }

    @Test
    void clientsNeverSeeAClusterWithoutBrokers() {
        var caughtUp = MetadataCatchUp.withBrokers(view, 1, new UUID(1, 2));

        register(1, new UUID(1, 2), true);
        assertFalse(caughtUp.isDone());

        register(1, new UUID(1, 2), false);
        assertTrue(caughtUp.isDone());
    }
}
