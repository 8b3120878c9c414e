package io.odradek.common.schemas.client;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link SchemaClient}.
 *
 * @param urls the nodes of one registry, without user info or a trailing slash; a path is a prefix of every request
 * @param authorization the value of the {@code Authorization} header
 * @param tls null for the JVM's default
 */
public record SchemaClientSettings(
        List<URI> urls,
        @Nullable String authorization,
        @Nullable SSLContext tls,
        Limits limits) {
    /**
     * @param timeout for one request to one URL, including the response's body
     * @param retries how often all URLs are tried again if none is available
     * @param cachedCharsMax the length of the cached schemas' texts, with their references
     * @param jsonCharsMax the length of one payload's JSON
     */
    public record Limits(Duration timeout, int retries, int cachedCharsMax, int jsonCharsMax) {}

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "SchemaClientSettings" + urls;
    }
}
