package io.odradek.tools.logging;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which of a client's messages are news. The client repeats itself with each attempt. */
final class RepeatFilter {
    /** Whoever waits so long wants to know that nothing has changed. */
    private static final long REPEAT_AFTER_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final int REMEMBERED_MAX = 100;

    /** The number of an attempt. */
    private static final Pattern ATTEMPT = Pattern.compile("correlation id \\d+");

    private static final Pattern BOOTSTRAP_UNREACHABLE =
            Pattern.compile("Connection to node -\\d+ \\(([^/]*)/([^)]*):(\\d+)\\) could not be established.*");

    /** Follows each message of the kind above. */
    private static final Pattern BOOTSTRAP_GONE = Pattern.compile("Bootstrap broker .* disconnected");

    private final Map<String, Long> lastShownNanos = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > REMEMBERED_MAX;
        }
    };

    /** What to show of {@code message} at {@code now}; empty: nothing, it is known. */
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
            return "No broker answers at %s:%s; trying on.".formatted(host, unreachable.group(3));
        }
        return BOOTSTRAP_GONE.matcher(message).find() ? "" : message;
    }
}
