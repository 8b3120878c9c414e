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
final class DescribeConfigsEntry {
    private static final String NOT_IN_EFFECT = " (not in force)";

    private DescribeConfigsEntry() {}

    /**
     * What to tell about each config.
     *
     * @param sourcesAsDefault version 0 knows no sources, only whether a value is the default
     */
    record Options(boolean synonyms, boolean documentation, boolean sourcesAsDefault) {}

    /**
     * The value is the one in force. Where the resource's own is not, the row still counts as its
     * own, so that whoever lists what was set sees it among the synonyms.
     *
     * @param candidates that give a value, the telling first
     * @param resourceSource the source of values that were set for this very resource
     */
    static DescribeConfigsResourceResult of(
            ConfigKey<?> key, List<Candidate> candidates, ConfigSource resourceSource, boolean readOnly, Options options) {
        @Nullable
        Candidate effective =
                candidates.stream().filter(Candidate::usable).findFirst().orElse(null);
        boolean setOnResource = candidates.stream().anyMatch(candidate -> candidate.source() == resourceSource);
        ConfigSource source = setOnResource ? resourceSource : effective == null ? ConfigSource.DEFAULT : effective.source();
        return DescribeConfigsResourceResult.builder()
                .name(key.name())
                .value(effective == null || key.sensitive() ? null : effective.text())
                .readOnly(readOnly)
                .isDefault(options.sourcesAsDefault() && !setOnResource)
                .configSource(source.code())
                .isSensitive(key.sensitive())
                .synonyms(
                        options.synonyms()
                                ? candidates.stream()
                                        .filter(DescribeConfigsEntry::isSynonym)
                                        .map(candidate -> synonym(key, candidate))
                                        .toList()
                                : List.of())
                .configType(key.type().code())
                .documentation(options.documentation() ? key.description() : null)
                .build();
    }

    /** A default is a synonym only as that of a broker key. */
    private static boolean isSynonym(Candidate candidate) {
        @Nullable ConfigKey<?> broker = BrokerKeys.all().get(candidate.name());
        return candidate.source() != ConfigSource.DEFAULT || (broker != null && broker.defaultText() != null);
    }

    private static DescribeConfigsSynonym synonym(ConfigKey<?> key, Candidate candidate) {
        return new DescribeConfigsSynonym(
                candidate.usable() ? candidate.name() : candidate.name() + NOT_IN_EFFECT,
                key.sensitive() ? null : candidate.text(),
                candidate.source().code());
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
    static DescribeConfigsResourceResult unknown(String name, ConfigSource source) {
        return DescribeConfigsResourceResult.builder()
                .name(name)
                .value(null)
                .configSource(source.code())
                .isSensitive(true)
                .synonyms(List.of(new DescribeConfigsSynonym(name + NOT_IN_EFFECT, null, source.code())))
                .configType(ConfigType.STRING.code())
                .documentation(null)
                .build();
    }
}
