package io.odradek.tools.schemas;

import io.odradek.tools.cli.CommandException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The comma-separated URLs of one registry. Pure.
 *
 * @param urls without user info, so that messages may quote them
 * @param userInfo the first {@code USER:PASSWORD} in a URL
 */
public record RegistryUrls(List<URI> urls, @Nullable String userInfo) {
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[(::1|(0:){7}1)]");

    /** @param key names the setting in messages, which omit the value, because it may contain a password */
    public static RegistryUrls parse(String key, String value) {
        List<URI> urls = new ArrayList<>();
        String userInfo = null;
        for (String text : value.split(",")) {
            if (text.isBlank()) {
                continue;
            }
            URI url = parseOne(key, text.strip());
            userInfo = userInfo == null ? url.getUserInfo() : userInfo;
            urls.add(URI.create(url.getScheme().toLowerCase(Locale.ROOT) + "://" + url.getHost()
                    + (url.getPort() < 0 ? "" : ":" + url.getPort())
                    + url.getRawPath().replaceFirst("/+$", "")));
        }
        if (urls.isEmpty()) {
            throw invalid(key, "it is empty");
        }
        return new RegistryUrls(List.copyOf(urls), userInfo);
    }

    private static URI parseOne(String key, String text) {
        URI url;
        try {
            url = new URI(text.contains("://") ? text : "http://" + text).parseServerAuthority();
        } catch (URISyntaxException e) {
            throw invalid(key, e.getReason().toLowerCase(Locale.ROOT));
        }
        if (!"http".equalsIgnoreCase(url.getScheme()) && !"https".equalsIgnoreCase(url.getScheme())) {
            throw invalid(key, "the scheme must be http or https");
        }
        if (url.getHost() == null || url.getPort() > 65_535) {
            throw invalid(key, "it has no valid host and port");
        }
        if (url.getRawQuery() != null || url.getRawFragment() != null) {
            throw invalid(key, "it must have no query or fragment");
        }
        return url;
    }

    private static CommandException invalid(String key, String reason) {
        return new CommandException(
                "%s is invalid (%s): write http://HOST:PORT or https://HOST:PORT".formatted(key, reason));
    }

    public boolean usesTls() {
        return urls.stream().anyMatch(url -> url.getScheme().equals("https"));
    }

    /** Whether requests to every URL are encrypted or stay on this machine. */
    public boolean isConfidential() {
        return urls.stream()
                .allMatch(url -> url.getScheme().equals("https")
                        || LOOPBACK.matcher(url.getHost()).matches());
    }

    /** Omits the user info. */
    @Override
    public String toString() {
        return urls.toString();
    }
}
