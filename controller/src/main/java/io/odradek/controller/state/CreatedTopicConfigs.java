package io.odradek.controller.state;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the topic configs in a CreateTopics response. A response may cover thousands of topics, so those without
 * overrides share one list. One instance per response.
 */
public final class CreatedTopicConfigs {
    private final ControllerSettings settings;
    private @Nullable List<ConfigValue> common;

    public CreatedTopicConfigs(ControllerSettings settings) {
        this.settings = settings;
    }

    /**
     * The effective configs of {@code topic}, both overridden and inherited.
     *
     * @param image must have the same non-topic configs in every call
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
