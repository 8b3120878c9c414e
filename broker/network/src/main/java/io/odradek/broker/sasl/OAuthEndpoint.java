package io.odradek.broker.sasl;

import io.odradek.broker.sasl.RefreshingCredential.RejectedCredentialsException;
import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A URL of an OAuth identity provider, or a file that replaces it. Its methods block.
 *
 * @param uri an http, https or file URI
 * @param tls null for the JDK's defaults
 */
public record OAuthEndpoint(
        URI uri, Disk disk, @Nullable SSLSocketFactory tls, int connectTimeoutMs, int readTimeoutMs) {
    private static final int BYTES_MAX = 1 << 20;
    private static final Set<Integer> RETRIABLE_CLIENT_ERRORS = Set.of(408, 429);

    public boolean isFile() {
        return "file".equalsIgnoreCase(uri.getScheme());
    }

    String get() throws IOException {
        if (!isFile()) {
            return body(connect());
        }
        return WholeFile.read(disk, Path.of(uri), BYTES_MAX)
                .map(bytes -> trimmed(StandardCharsets.UTF_8.decode(bytes).toString()))
                .orElseThrow(() -> new IOException("the file does not exist"));
    }

    /** Follows no redirect, which would pass the credentials on. */
    String post(String authorization, String form) throws IOException {
        HttpURLConnection connection = connect();
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod("POST");
        connection.setRequestProperty("Authorization", authorization);
        connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(form.getBytes(StandardCharsets.UTF_8));
        }
        return body(connection);
    }

    private HttpURLConnection connect() throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        if (tls != null && connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(tls);
        }
        connection.setConnectTimeout(connectTimeoutMs);
        connection.setReadTimeout(readTimeoutMs);
        connection.setUseCaches(false);
        connection.setRequestProperty("Accept", "application/json");
        return connection;
    }

    private static String body(HttpURLConnection connection) throws IOException {
        try {
            int status = connection.getResponseCode();
            if (status / 100 != 2) {
                String message = "the endpoint returned HTTP status " + status;
                throw status >= 500 || RETRIABLE_CLIENT_ERRORS.contains(status)
                        ? new IOException(message)
                        : new RejectedCredentialsException(message);
            }
            try (InputStream in = connection.getInputStream()) {
                byte[] bytes = in.readNBytes(BYTES_MAX + 1);
                if (bytes.length > BYTES_MAX) {
                    throw new IOException("the endpoint's response is larger than 1 MiB");
                }
                return trimmed(new String(bytes, StandardCharsets.UTF_8));
            }
        } finally {
            connection.disconnect();
        }
    }

    private static String trimmed(String text) {
        return (text.startsWith("\uFEFF") ? text.substring(1) : text).strip();
    }

    /** The URL without user info and query, which may be secret. */
    @Override
    public String toString() {
        return uri.toString().replaceFirst("//[^/]*@", "//").replaceFirst("\\?.*", "");
    }
}
