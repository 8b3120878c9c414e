package io.odradek.broker.coordinator.group.shared;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.config.ResourceKey;
import org.jspecify.annotations.Nullable;

/**
 * A time or a count that holds for all groups but those with one of their own.
 *
 * @param min no group's own may be less; it was checked when it was set, but this may have grown
 * @param max nor more
 */
public record BoundedGroupConfig(ResourceKey<Integer> key, int min, int defaultValue, int max) {

    /** Without bounds. */
    public BoundedGroupConfig(ResourceKey<Integer> key, int defaultValue) {
        this(key, 1, defaultValue, Integer.MAX_VALUE);
    }

    /** What holds for {@code group}. */
    public int of(ClusterImage image, String group) {
        @Nullable String override = image.configsOf(ConfigResource.group(group)).get(key.name());
        return override == null || key.key().problem(override).isPresent()
                ? defaultValue
                : Math.clamp(key.key().parse(override), min, max);
    }
}
