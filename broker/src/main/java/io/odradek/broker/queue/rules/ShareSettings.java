package io.odradek.broker.queue.rules;

import io.odradek.broker.coordinator.group.shared.GroupNumber;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.FeatureLevels;
import io.odradek.controller.image.config.GroupOwnKeys;
import io.odradek.controller.image.config.TopicConfigs;
import java.util.Map;

/**
 * What the operator sets for share groups.
 *
 * @param sessionsMax {@code group.share.max.share.sessions}
 * @param delayedMax {@code group.share.max.delayed.records}
 * @param standbyMin {@code group.share.standby.min.records}
 * @param writeTimeoutMs {@code share.coordinator.write.timeout.ms}
 * @param dynamic the source of the broker keys that can change at run time
 */
public record ShareSettings(
        GroupNumber lockMs,
        GroupNumber locks,
        GroupNumber deliveries,
        int sessionsMax,
        int delayedMax,
        int standbyMin,
        int writeTimeoutMs,
        TopicConfigs dynamic) {

    public ShareRules of(ClusterImage image, String group) {
        Map<String, String> own = image.configsOf(ConfigResource.group(group));
        return new ShareRules(
                lockMs.of(image, group),
                locks.of(image, group),
                deliveries.of(image, group),
                GroupOwnKeys.SHARE_START.key().in(own),
                GroupOwnKeys.SHARE_ISOLATION.key().in(own).equals("read_committed"),
                GroupOwnKeys.SHARE_RENEWAL.key().in(own),
                FeatureLevels.hasDeadLetters(image)
                        ? GroupOwnKeys.DEAD_LETTER_TOPIC.key().in(own)
                        : "",
                GroupOwnKeys.DEAD_LETTER_COPY.key().in(own));
    }
}
