package io.odradek.broker.api;

import io.odradek.controller.image.config.BrokerKeys;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.ConfigSource;
import io.odradek.controller.image.config.ConfigType;
import io.odradek.controller.image.config.TopicConfigs.Candidate;
import io.odradek.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.odradek.wire.message.DescribeConfigsResponse.DescribeConfigsSynonym;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One config as DescribeConfigs tells of it. */
final class ConfigRow {
    private static final String NOT_IN_FORCE = " (not in force)";

    private ConfigRow() {}

    /**
     * What to tell about each config.
     *
     * @param sourcesAsDefault version 0 knows no sources, only whether a value is the default
     */
    record Wish(boolean synonyms, boolean documentation, boolean sourcesAsDefault) {}

    /**
     * The value is the one in force. Where the resource's own is not, the row still counts as its
     * own, so that whoever lists what was set sees it among the synonyms.
     *
     * @param places that give a value, the telling first
     * @param own the source of values that were set for this very resource
     */
    static DescribeConfigsResourceResult of(
            ConfigKey<?> key, List<Candidate> places, ConfigSource own, boolean readOnly, Wish wish) {
        @Nullable
        Candidate inForce =
                places.stream().filter(Candidate::usable).findFirst().orElse(null);
        boolean ownSet = places.stream().anyMatch(place -> place.source() == own);
        ConfigSource source = ownSet ? own : inForce == null ? ConfigSource.DEFAULT : inForce.source();
        return DescribeConfigsResourceResult.builder()
                .name(key.name())
                .value(inForce == null || key.sensitive() ? null : inForce.text())
                .readOnly(readOnly)
                .isDefault(wish.sourcesAsDefault() && !ownSet)
                .configSource(source.code())
                .isSensitive(key.sensitive())
                .synonyms(
                        wish.synonyms()
                                ? places.stream()
                                        .filter(ConfigRow::isPlace)
                                        .map(place -> synonym(key, place))
                                        .toList()
                                : List.of())
                .configType(key.type().code())
                .documentation(wish.documentation() ? key.meaning() : null)
                .build();
    }

    /** A default is a synonym only as that of a broker key. */
    private static boolean isPlace(Candidate place) {
        @Nullable ConfigKey<?> broker = BrokerKeys.all().get(place.name());
        return place.source() != ConfigSource.DEFAULT || (broker != null && broker.defaultText() != null);
    }

    private static DescribeConfigsSynonym synonym(ConfigKey<?> key, Candidate place) {
        return new DescribeConfigsSynonym(
                place.usable() ? place.name() : place.name() + NOT_IN_FORCE,
                key.sensitive() ? null : place.text(),
                place.source().code());
    }

    static DescribeConfigsResourceResult logger(String name, String level) {
        return DescribeConfigsResourceResult.builder()
                .name(name)
                .value(level)
                .configSource(ConfigSource.DYNAMIC_BROKER_LOGGER.code())
                .synonyms(List.of())
                .configType(ConfigType.STRING.code())
                .documentation(null)
                .build();
    }

    /** A config this version does not know. Its value may be a secret. */
    static DescribeConfigsResourceResult foreign(String name, ConfigSource source) {
        return DescribeConfigsResourceResult.builder()
                .name(name)
                .value(null)
                .configSource(source.code())
                .isSensitive(true)
                .synonyms(List.of(new DescribeConfigsSynonym(name + NOT_IN_FORCE, null, source.code())))
                .configType(ConfigType.STRING.code())
                .documentation(null)
                .build();
    }
}
