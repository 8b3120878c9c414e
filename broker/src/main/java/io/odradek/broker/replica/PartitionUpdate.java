package io.odradek.broker.replica;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.controller.image.PartitionImage;
import org.jspecify.annotations.Nullable;

/**
 * What the metadata says of one partition now.
 *
 * @param image null when its topic is gone
 * @param settings null together with it
 * @param isNew this broker has not had it before
 * @param removal null while it is this broker's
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
