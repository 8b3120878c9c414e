package io.odradek.tools.explain.facts;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A host and a port. The host is empty for a listener that binds to all interfaces. */
public record NodeAddress(String host, int port) {
    private static final Pattern FORM = Pattern.compile("(?:[\\w-]+://)?\\[?([\\w.:%-]*?)]?:(\\d{1,5})");

    /** Parses {@code host:port}, with an optional listener name in front. */
    public static Optional<NodeAddress> parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        return parts.matches() && Integer.parseInt(parts.group(2)) <= 0xFFFF
                ? Optional.of(new NodeAddress(parts.group(1), Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    public boolean isLoopback() {
        return host.equalsIgnoreCase("localhost") || host.matches("127(\\.\\d+){3}|[0:]+:1");
    }

    public boolean isWildcard() {
        return host.matches("[0.:]*");
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
