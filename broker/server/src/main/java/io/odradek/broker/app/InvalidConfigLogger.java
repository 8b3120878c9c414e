package io.odradek.broker.app;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.config.BrokerKeys;
import io.odradek.config.ClientMetricsKeys;
import io.odradek.config.PerGroupKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ResourceKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageDelta;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning for each dynamic config in the metadata whose value, written by another release, is invalid in this
 * one.
 */
final class InvalidConfigLogger implements MetadataListener {
    private static final Logger LOG = LoggerFactory.getLogger(InvalidConfigLogger.class);

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        for (ConfigResource resource : delta.configs()) {
            image.configsOf(resource).forEach((name, value) -> {
                @Nullable ConfigKey<?> key = key(resource, name);
                if (key != null) {
                    key.validationError(value).ifPresent(problem -> warn(resource, problem));
                }
            });
        }
    }

    private static @Nullable ConfigKey<?> key(ConfigResource resource, String name) {
        @Nullable
        ResourceKey<?> key = switch (resource.type()) {
            case BROKER -> null;
            case TOPIC -> TopicKeys.all().get(name);
            case GROUP -> PerGroupKeys.all().get(name);
            case CLIENT_METRICS -> ClientMetricsKeys.all().get(name);
        };
        return key == null ? BrokerKeys.find(name) : key.key();
    }

    private static void warn(ConfigResource resource, String problem) {
        LOG.warn(
                "{} {}: {} The value is not in effect; set another value, or remove it.",
                switch (resource.type()) {
                    case TOPIC -> "Topic";
                    case BROKER -> "Broker";
                    case GROUP -> "Group";
                    case CLIENT_METRICS -> "Client metrics subscription";
                },
                resource.name().isEmpty() ? "default" : resource.name(),
                problem);
    }
}
