package io.odradek.tools.logging;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Suppresses repeated log messages of a Kafka client, which logs the same warning on every retry. Thread-safe. */
final class RepeatFilter {
    /** After this long a message is shown again, so that the user sees that nothing has changed. */
    private static final long REPEAT_AFTER_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final int REMEMBERED_MAX = 100;

    /** Differs between retries, so it is ignored when comparing messages. */
    private static final Pattern ATTEMPT = Pattern.compile("correlation id \\d+");

    private static final Pattern BOOTSTRAP_UNREACHABLE =
            Pattern.compile("Connection to node -\\d+ \\(([^/]*)/([^)]*):(\\d+)\\) could not be established.*");

    /** Follows every connection failure of a bootstrap broker, and adds nothing. */
    private static final Pattern BOOTSTRAP_GONE = Pattern.compile("Bootstrap broker .* disconnected");

    private final Map<String, Long> lastShownNanos = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > REMEMBERED_MAX;
        }
    };

    /** Returns the text to log for {@code message} at {@code now}; empty for a repeat. */
    synchronized Optional<String> filter(String message, long now) {
        String text = simplify(message);
        String key = ATTEMPT.matcher(text).replaceAll("");
        Long last = lastShownNanos.get(key);
        if (text.isEmpty() || (last != null && now - last < REPEAT_AFTER_NANOS)) {
            return Optional.empty();
        }
        lastShownNanos.put(key, now);
        return Optional.of(text);
    }

    private static String simplify(String message) {
        Matcher unreachable = BOOTSTRAP_UNREACHABLE.matcher(message);
        if (unreachable.find()) {
            String host = unreachable.group(unreachable.group(1).isEmpty() ? 2 : 1);
            return "Cannot connect to a broker at %s:%s; retrying.".formatted(host, unreachable.group(3));
        }
        return BOOTSTRAP_GONE.matcher(message).find() ? "" : message;
    }
}
