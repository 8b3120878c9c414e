package io.odradek.http.server;

import io.odradek.common.http.HostNames;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpFields;

/**
 * Keeps web pages from using a visitor's network position, cached password or client certificate. Immutable.
 */
final class BrowserGuard {
    /** A browser sends this across origins only after a preflight, which is never granted. */
    private static final String OWN_PAGE = "X-Odradek-Console";

    private final boolean loopback;
    private final Set<String> hostNames;
    private final Set<String> trustedOrigins;

    BrowserGuard(ListenerConfig config) {
        loopback = config.address().getAddress().isLoopbackAddress();
        hostNames = config.hostNames().stream().map(HostNames::normalize).collect(Collectors.toUnmodifiableSet());
        trustedOrigins =
                config.trustedOrigins().stream().map(BrowserGuard::origin).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * For a server without authentication, on any address, because a container's port may be published on loopback. An
     * attacker's name that resolves to the server still appears in {@code Host}.
     */
    void requireFixedHost(HttpFields headers) {
        String host = headers.get("Host");
        if (host == null
                || HostNames.isFixed(host)
                || hostNames.contains(HostNames.normalize(host))
                || (!loopback && HostNames.isPrivate(host))) {
            return;
        }
        throw new HttpError(
                403,
                "Host " + HttpError.quote(host) + " is refused, to prevent DNS rebinding: a server"
                        + " without authentication must be called as localhost or by its IP address, unless the"
                        + " name is in console.host.names, schema.registry.host.names, rest.proxy.host.names or"
                        + " iceberg.catalog.host.names.");
    }

    static void requireOwnPage(HttpFields headers) {
        String site = headers.get("Sec-Fetch-Site");
        if (!headers.contains(OWN_PAGE) || (site != null && !site.equals("same-origin"))) {
            throw new HttpError(
                    403, "Only the console's own pages may call this API: they send the header " + OWN_PAGE + ".");
        }
    }

    /**
     * For a server without pages, where every {@code Origin} is foreign, even one that equals {@code Host}: that is what DNS
     * rebinding produces. Browsers send the header with every method but GET and HEAD.
     */
    void refusePages(HttpFields headers) {
        String origin = headers.get("Origin");
        if (origin != null ? !trustedOrigins.contains(origin(origin)) : isEmbeddedByAnotherSite(headers)) {
            throw new HttpError(
                    403,
                    "Requests from web pages are refused, to prevent cross-site request forgery"
                            + (origin == null
                                    ? "."
                                    : ": Origin " + HttpError.quote(origin)
                                            + " is not trusted; see schema.registry.trusted.origins and rest.proxy.trusted.origins."));
        }
    }

    /** An image, script or frame is fetched without {@code Origin}. Following a link is allowed. */
    private static boolean isEmbeddedByAnotherSite(HttpFields headers) {
        String site = headers.get("Sec-Fetch-Site");
        return site != null
                && !site.equals("none")
                && !site.equals("same-origin")
                && !"document".equals(headers.get("Sec-Fetch-Dest"));
    }

    private static String origin(String origin) {
        String text = origin.strip().toLowerCase(Locale.ROOT);
        return text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
    }
}
