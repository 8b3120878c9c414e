package io.odradek.broker.replica;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.controller.image.PartitionImage;
import org.jspecify.annotations.Nullable;

/**
 * The new state of one partition after a metadata change.
 *
 * @param image null if its topic was deleted
 * @param settings null if its topic was deleted
 * @param isNew whether this broker has never hosted it before
 * @param removal null while it is assigned to this broker
 */
record PartitionUpdate(
        PartitionKey key,
        String topic,
        @Nullable PartitionImage image,
        @Nullable TopicSettings settings,
        boolean isNew,
        LogStore.@Nullable Removal removal) {

    PartitionUpdate removal(LogStore.Removal by) {
        return new PartitionUpdate(key, topic, image, settings, isNew, by);
    }
}
