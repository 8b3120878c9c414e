package io.odradek.controller.state;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the creators of topics are told of their configs. One answer may be about thousands of
 * topics, so those that have no configs of their own share one list. Confined to one answer.
 */
public final class CreatedTopicConfigs {
    private final ControllerSettings settings;
    private @Nullable List<ConfigValue> common;

    public CreatedTopicConfigs(ControllerSettings settings) {
        this.settings = settings;
    }

    /**
     * The configs of {@code topic} as they take effect, its own and all others.
     *
     * @param image always of the same configs, but for those of topics
     */
    public List<ConfigValue> of(String topic, ClusterImage image) {
        boolean hasNoOverrides = image.configsOf(ConfigResource.topic(topic)).isEmpty();
        if (hasNoOverrides && common != null) {
            return common;
        }
        List<ConfigValue> values = new EffectiveConfigs(image, settings).all(topic);
        if (hasNoOverrides) {
            common = values;
        }
        return values;
    }
}
