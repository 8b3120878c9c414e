package io.odradek.controller.image.event;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistorySubject;
import io.odradek.config.BrokerKeys;
import io.odradek.config.ClientMetricsKeys;
import io.odradek.config.PerGroupKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.controller.image.ConfigResource;
import io.odradek.wire.control.metadata.ConfigRecord;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Derives the events of dynamic configs. Like DescribeConfigs, it hides passwords and the values of unknown keys. */
record ConfigEvents(BatchEvents batch) {
    private static final int VALUE_CHARS_MAX = 500;

    void changed(ConfigRecord record) {
        ConfigResource.of(record).ifPresent(resource -> changed(resource, subject(resource), record));
    }

    private void changed(ConfigResource resource, HistorySubject subject, ConfigRecord record) {
        @Nullable String old = batch.before().configsOf(resource).get(record.getKey());
        @Nullable String now = record.hasValue() ? record.getValue() : null;
        if (!Objects.equals(old, now)) {
            batch.add(batch.event(EventKind.CONFIG_CHANGED, subject)
                    .change(describe(resource, record.getKey(), old), describe(resource, record.getKey(), now))
                    .showsConfig());
        }
    }

    private static HistorySubject subject(ConfigResource resource) {
        String name = resource.name();
        return switch (resource.type()) {
            case TOPIC -> HistorySubject.topic(name);
            case GROUP -> HistorySubject.group(name);
            case CLIENT_METRICS -> HistorySubject.CLUSTER;
            case BROKER ->
                name.isEmpty() ? HistorySubject.CLUSTER : new HistorySubject(HistorySubject.Type.BROKER, name);
        };
    }

    private static String describe(ConfigResource resource, String key, @Nullable String value) {
        String owner = resource.type() == ConfigResource.Type.CLIENT_METRICS
                ? " of client metrics subscription " + resource.name()
                : "";
        if (value == null) {
            return key + "=(default)" + owner;
        }
        if (!mayShow(resource, key)) {
            return key + "=[hidden]" + owner;
        }
        return key + "=" + (value.length() > VALUE_CHARS_MAX ? value.substring(0, VALUE_CHARS_MAX) + "..." : value)
                + owner;
    }

    private static boolean mayShow(ConfigResource resource, String key) {
        return switch (resource.type()) {
            case TOPIC -> TopicKeys.all().containsKey(key);
            case GROUP -> PerGroupKeys.all().containsKey(key);
            case CLIENT_METRICS -> ClientMetricsKeys.all().containsKey(key);
            case BROKER -> {
                @Nullable ConfigKey<?> known = BrokerKeys.find(key);
                yield known != null && !known.sensitive();
            }
        };
    }
}
