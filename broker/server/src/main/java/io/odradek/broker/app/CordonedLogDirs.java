package io.odradek.broker.app;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.config.LogKeys;
import io.odradek.config.node.ConfiguredLogDirs;
import io.odradek.config.node.Cordons;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.config.TopicConfigs;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tracks which log directories accept no new replicas ({@code cordoned.log.dirs}). */
final class CordonedLogDirs implements MetadataListener {

    private final TopicConfigs configs;
    private final Supplier<List<ConfiguredLogDirs.State>> directories;
    private final Consumer<List<UUID>> onChange;
    private List<String> configured = List.of();

    CordonedLogDirs(
            TopicConfigs configs, Supplier<List<ConfiguredLogDirs.State>> directories, Consumer<List<UUID>> onChange) {
        this.configs = configs;
        this.directories = directories;
        this.onChange = onChange;
        update(ClusterImage.EMPTY);
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        if (configs.changedForThisBroker(delta)) {
            update(image);
        }
    }

    private void update(ClusterImage image) {
        List<String> current = configs.ofThisBroker(image, LogKeys.CORDONED);
        if (!current.equals(configured)) {
            configured = current;
            onChange.accept(ids(current));
        }
    }

    private List<UUID> ids(List<String> entries) {
        return directories.get().stream()
                .filter(ConfiguredLogDirs.State::online)
                .filter(directory -> entries.stream()
                        .anyMatch(
                                entry -> Cordons.covers(entry, directory.path().toString())))
                .map(ConfiguredLogDirs.State::id)
                .toList();
    }
}
