package io.odradek.controller.state.config;

import io.odradek.config.RackKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Validates and stores the {@link RackKeys#RULES}. */
public final class RackConfigRules {
    private RackConfigRules() {}

    /** The records that make these rules the cluster's defaults. */
    public static List<MetadataRecord> asDefaults(Map<String, String> rules) {
        return rules.entrySet().stream()
                .map(rule -> ImageRecords.config(ConfigResource.brokerDefault(), rule.getKey(), rule.getValue()))
                .toList();
    }

    /** Validates the new configs of a topic or the cluster. */
    public static void validate(ClusterImage image, ConfigResource resource, Map<String, String> configs)
            throws ItemRejectedException {
        if (RackKeys.anyIn(configs)) {
            requireRacksExist(image, image.configsOf(resource), configs);
        }
    }

    /** Only a changed value is checked, so that the loss of a rack does not block other changes. */
    private static void requireRacksExist(ClusterImage image, Map<String, String> before, Map<String, String> after)
            throws ItemRejectedException {
        Set<String> racks = image.brokers().values().stream()
                .map(BrokerImage::rack)
                .filter(rack -> !rack.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        int minRacks = RackKeys.MIN_INSYNC.in(after);
        if (hasChanged(RackKeys.MIN_INSYNC, before, after) && minRacks > Math.max(1, racks.size())) {
            throw ConfigRules.invalid(
                    "min.insync.racks=%d would block all writes with acks=all: the brokers' values of broker.rack are %s."
                            .formatted(minRacks, racks));
        }
        if (hasChanged(RackKeys.LEADERS, before, after)
                && !racks.containsAll(RackKeys.LEADERS.in(after).racks())) {
            throw ConfigRules.invalid(
                    "leaders.preference=%s names a rack without brokers: their values of broker.rack are %s."
                            .formatted(RackKeys.LEADERS.in(after), racks));
        }
    }

    private static boolean hasChanged(ConfigKey<?> key, Map<String, String> before, Map<String, String> after) {
        return !Objects.equals(before.get(key.name()), after.get(key.name()));
    }
}
