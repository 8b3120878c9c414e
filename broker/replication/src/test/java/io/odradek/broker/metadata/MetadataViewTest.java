package io.odradek.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a broker stops taking another one to be draining. */
final class MetadataViewTest {
    private final MetadataView view = new MetadataView();
    private Set<Integer> draining = Set.of();

    @BeforeEach
    void drainBrokerTwoAtOffsetTen() {
        view.addListener(new MetadataListener() {
            @Override
            public void onMetadata(ClusterImage image, ImageDelta delta) {}

            @Override
            public void onDrainingBrokers(Set<Integer> brokers) {
                draining = brokers;
            }
        });
        view.addDraining(10, List.of(2));
        view.publish(ImageDelta.between(view.current(), ClusterImage.EMPTY.apply(10, 1, List.of())));
    }

    @Test
    void onlyAResponseAboutTheKnownMetadataEndsTheDraining() {
        view.retainDraining(9, List.of());
        view.retainDraining(11, List.of());
        view.retainDraining(10, List.of(2));
        assertEquals(Set.of(2), draining);
        view.retainDraining(10, List.of());
        assertEquals(Set.of(), draining);
    }
}
