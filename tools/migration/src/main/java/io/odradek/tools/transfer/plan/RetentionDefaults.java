package io.odradek.tools.transfer.plan;

import io.odradek.tools.cli.CommandException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The broker configs that decide when records and group offsets are deleted. An import, export or restore compares those
 * of the old cluster with the new one's, so that a rewritten {@code server.properties} deletes nothing.
 *
 * @param layers the broker's configs, in order of precedence
 */
public record RetentionDefaults(List<Map<String, String>> layers) {

    /** The topic configs under which nothing is deleted, for a topic whose own are unknown. */
    public static final Map<String, String> KEEP_EVERYTHING =
            Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1");

    public static final String RETENTION_MS = "log.retention.ms";
    public static final String CLEANUP_POLICY = "log.cleanup.policy";
    public static final String OFFSETS_MINUTES = "offsets.retention.minutes";

    private static final String NUMBER = "[-+]?\\d{1,19}";

    /** @param topicKey the topic config that overrides it; empty if there is none */
    private record Setting(String key, String topicKey, String builtIn, String unlimited) {}

    private static final List<Setting> SETTINGS = List.of(
            new Setting(RETENTION_MS, "retention.ms", "604800000", "-1"),
            new Setting("log.retention.bytes", "retention.bytes", "-1", "-1"),
            new Setting(CLEANUP_POLICY, "cleanup.policy", "delete", ""),
            new Setting("log.cleaner.min.compaction.lag.ms", "min.compaction.lag.ms", "0", "" + Long.MAX_VALUE),
            new Setting("log.cleaner.delete.retention.ms", "delete.retention.ms", "86400000", "" + Long.MAX_VALUE),
            new Setting(OFFSETS_MINUTES, "", "10080", "" + Integer.MAX_VALUE));

    /** The value with which a broker or topic config deletes nothing; empty if it has no part in deletion. */
    public static Optional<String> unlimited(String key) {
        return SETTINGS.stream()
                .filter(setting -> setting.key.equals(key) || setting.topicKey.equals(key))
                .map(Setting::unlimited)
                .findFirst();
    }

    /** Fails if {@code after}, which {@code config} sets, would delete something that these defaults keep. */
    public void requireKeptBy(RetentionDefaults after, Path config) {
        List<String> shorter = new ArrayList<>();
        for (Setting setting : SETTINGS) {
            String old = value(setting.key);
            if (!keepsAsMuch(setting.key, after.value(setting.key), old)) {
                shorter.add(setting.key + "=" + old);
            }
        }
        if (!shorter.isEmpty()) {
            throw new CommandException(
                    "%s would delete records or group offsets that the old cluster kept, so nothing was changed. Set %s in it; you can change that afterwards."
                            .formatted(config, String.join(" and ", shorter)));
        }
    }

    public String value(String key) {
        return configured(key)
                .or(() -> SETTINGS.stream()
                        .filter(setting -> setting.key.equals(key))
                        .map(Setting::builtIn)
                        .findFirst())
                .orElseThrow();
    }

    /** Empty if the built-in default applies. */
    public Optional<String> configured(String key) {
        return layers.stream().flatMap(layer -> valueIn(layer, key).stream()).findFirst();
    }

    private static Optional<String> valueIn(Map<String, String> layer, String key) {
        Optional<String> own = Optional.ofNullable(layer.get(key)).map(String::strip);
        return key.equals(RETENTION_MS)
                ? own.or(() -> inMs(layer, "log.retention.minutes", TimeUnit.MINUTES))
                        .or(() -> inMs(layer, "log.retention.hours", TimeUnit.HOURS))
                : own;
    }

    private static Optional<String> inMs(Map<String, String> layer, String key, TimeUnit unit) {
        return Optional.ofNullable(layer.get(key))
                .map(String::strip)
                .map(text ->
                        text.matches("[-+]?\\d{1,10}") ? "" + Math.max(-1, unit.toMillis(Long.parseLong(text))) : text);
    }

    /** A value that is not a number, such as a config provider's variable, must stay the same. */
    private static boolean keepsAsMuch(String key, String value, String old) {
        if (key.equals(CLEANUP_POLICY)) {
            return policies(old).containsAll(policies(value));
        }
        return value.equals(old)
                || (value.matches(NUMBER)
                        && (limit(value) < 0
                                || (old.matches(NUMBER) && limit(old) >= 0 && limit(value) >= limit(old))));
    }

    /** Negative for "unlimited". */
    private static double limit(String number) {
        return Double.parseDouble(number);
    }

    private static List<String> policies(String text) {
        return Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(policy -> !policy.isEmpty())
                .toList();
    }
}
