package io.odradek.http.console.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import net.minidev.json.JSONObject;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to an OpenID Connect provider, with timeouts and a size limit, which Nimbus's own sender lacks. It follows no
 * redirect, which could pass credentials on. Thread-safe.
 */
final class OidcHttpClient {
    private static final int TIMEOUT_MS = 5_000;
    private static final int MAX_BYTES = 256 << 10;

    private final @Nullable SSLSocketFactory tls;

    /**
     * @param certificates the CAs to trust, as PEM; empty for those of the JVM
     */
    OidcHttpClient(String certificates) {
        try {
            this.tls = certificates.isEmpty() ? null : trusting(certificates);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("console.oidc.truststore.location cannot be used: " + e.getMessage(), e);
        }
    }

    private static SSLSocketFactory trusting(String pem) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (Certificate certificate : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(ISO_8859_1)))) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    /** Returns the body of a successful response. */
    String get(URI url) throws IOException {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, url));
        if (!response.indicatesSuccess()) {
            throw new IOException("HTTP status " + response.getStatusCode());
        }
        return response.getBody();
    }

    HTTPResponse send(HTTPRequest request) throws IOException {
        if (tls != null) {
            request.setSSLSocketFactory(tls);
        }
        request.setConnectTimeout(TIMEOUT_MS);
        request.setReadTimeout(TIMEOUT_MS);
        request.setFollowRedirects(false);
        request.setAccept("application/json");
        HttpURLConnection connection = request.toHttpURLConnection();
        try {
            var response = new HTTPResponse(connection.getResponseCode());
            try (InputStream in =
                    response.getStatusCode() < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                byte[] body = in == null ? new byte[0] : in.readNBytes(MAX_BYTES + 1);
                if (body.length > MAX_BYTES) {
                    throw new IOException("the response is larger than %d KiB".formatted(MAX_BYTES >> 10));
                }
                response.setBody(new String(body, UTF_8));
                return response;
            }
        } finally {
            connection.disconnect();
        }
    }

    /** The named fields of a response, unless they are empty. The library would refuse it for a provider's quirk in any other. */
    static JSONObject fields(String json, Set<String> names) throws ParseException {
        JSONObject object = JSONObjectUtils.parse(json);
        object.entrySet()
                .removeIf(field -> !names.contains(field.getKey())
                        || Objects.toString(field.getValue(), "").isBlank());
        return object;
    }
}
