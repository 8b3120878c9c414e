package io.odradek.config;

import io.odradek.config.key.ValueRule;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address of an HTTP listener. */
public record HttpAddress(boolean https, HostPort hostPort) {
    private static final Pattern FORM = Pattern.compile("(?i)(?:http(s)?://)?([^/,\\s]*)/?");

    /** For the key of a listener that is optional. */
    static final ValueRule<String> RULE = ValueRule.emptyOr("host:port or https://host:port", HttpAddress::parse);

    /** Parses {@code host:port}, optionally after {@code http://} or {@code https://}. */
    public static HttpAddress parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("it must be one address: host:port or https://host:port.");
        }
        return new HttpAddress(parts.group(1) != null, HostPort.parse(parts.group(2)));
    }

    /** The URL at which a client on the same machine reaches the listener, if it is bound to {@code port}. */
    public String localUrl(int port) {
        return (https ? "https://" : "http://")
                + new HostPort(hostPort.isWildcard() ? "localhost" : hostPort.host(), port);
    }
}
