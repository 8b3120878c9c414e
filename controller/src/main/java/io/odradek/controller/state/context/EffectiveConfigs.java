package io.odradek.controller.state.context;

import io.odradek.common.rack.LeaderPreference;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey.Trait;
import io.odradek.config.key.ResourceKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.config.TopicConfigs.Candidate;
import java.util.ArrayList;
import java.util.List;

/** The effective topic configs of one metadata image, as the controller resolves them. */
public record EffectiveConfigs(ClusterImage image, TopicConfigs configs) {

    public EffectiveConfigs(ClusterImage image, ControllerSettings settings) {
        this(image, TopicConfigs.ofController(settings.staticConfigs()));
    }

    public int minInsyncReplicas(String topic) {
        return configs.effective(image, topic, TopicKeys.MIN_INSYNC);
    }

    public ReplicationRules replicationRules(String topic) {
        return new ReplicationRules(
                configs.isrRequirement(image, topic),
                configs.effective(image, topic, TopicKeys.RACK_FALLBACK),
                leaderPreference(topic));
    }

    /** @param topic empty for the cluster's default */
    public LeaderPreference leaderPreference(String topic) {
        return configs.effective(image, topic, TopicKeys.LEADERS);
    }

    public boolean uncleanElection(String topic) {
        return configs.effective(image, topic, TopicKeys.UNCLEAN_ELECTION);
    }

    public Candidate effectiveCandidate(String topic, ResourceKey<?> key) {
        return configs.effectiveCandidate(image, topic, key);
    }

    /** The configs that are reported to clients. */
    public List<ConfigValue> all(String topic) {
        List<ConfigValue> values = new ArrayList<>();
        for (ResourceKey<?> key : TopicKeys.all().values()) {
            boolean set = image.configsOf(ConfigResource.topic(topic)).containsKey(key.name());
            if (key.key().isListedWhenUnset() || (set && key.key().is(Trait.ODRADEK_ONLY))) {
                Candidate effectiveCandidate = effectiveCandidate(topic, key);
                values.add(new ConfigValue(key.name(), effectiveCandidate.text(), effectiveCandidate.source()));
            }
        }
        return values;
    }
}
