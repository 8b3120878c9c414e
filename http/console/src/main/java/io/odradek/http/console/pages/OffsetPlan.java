package io.odradek.http.console.pages;

import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.server.HttpError;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The text form of previewed offsets, {@code topic:partition:offset} separated by spaces. The browser sends it back, so
 * that an action applies exactly what the user has seen. Pure.
 */
final class OffsetPlan {
    /** Leaves room in a request body for the other fields. */
    private static final int MAX_ENCODED_BYTES = 480 << 10;

    /** URL encoding turns each of an entry's two colons into three bytes. */
    private static final int ENCODING_BYTES_PER_ENTRY = 4;

    private static final Pattern ENTRY = Pattern.compile("([\\w.-]+):(\\d{1,9}):(\\d{1,19})");

    private OffsetPlan() {}

    /** Refuses a plan that the browser could not send back. */
    static String format(Map<TopicPartition, Long> offsets) {
        String plan = offsets.entrySet().stream()
                .map(e -> e.getKey().topic() + ":" + e.getKey().partition() + ":" + e.getValue())
                .collect(Collectors.joining(" "));
        if (plan.length() + (long) ENCODING_BYTES_PER_ENTRY * offsets.size() > MAX_ENCODED_BYTES) {
            throw new HttpError(
                    413,
                    "A change of %d partitions is too large for the console: select fewer, or use the command-line tools."
                            .formatted(offsets.size()));
        }
        return plan;
    }

    static Map<TopicPartition, Long> parse(String plan) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (String entry : plan.split(" ", -1)) {
            Matcher m = ENTRY.matcher(entry);
            if (!m.matches() || new BigInteger(m.group(3)).bitLength() >= Long.SIZE) {
                throw ConsoleErrors.invalid(
                        "'plan' must be topic:partition:offset, separated by spaces: preview the change again.");
            }
            offsets.put(new TopicPartition(m.group(1), Integer.parseInt(m.group(2))), Long.parseLong(m.group(3)));
        }
        return offsets;
    }
}
