package io.odradek.http.console.access;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.as.AuthorizationServerMetadata;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A provider's discovery document (OpenID Connect Discovery 1.0). Pure.
 *
 * @param secretInForm whether the provider takes the client secret only in the request body
 */
record OidcMetadata(
        String issuer,
        URI authorization,
        URI token,
        URI keys,
        @Nullable URI revocation,
        @Nullable URI endSession,
        boolean secretInForm) {

    private static final Set<String> USED = Set.of(
            "issuer",
            "authorization_endpoint",
            "token_endpoint",
            "jwks_uri",
            "revocation_endpoint",
            "end_session_endpoint",
            "token_endpoint_auth_methods_supported");

    static URI location(String issuer) {
        return URI.create(withoutFinalSlash(issuer) + "/.well-known/openid-configuration");
    }

    /**
     * @param expectedIssuer must be the document's issuer, apart from a final slash
     */
    static OidcMetadata parse(String json, String expectedIssuer) throws ParseException {
        var document = AuthorizationServerMetadata.parse(OidcHttpClient.fields(json, USED));
        String issuer = document.getIssuer().getValue();
        if (!withoutFinalSlash(issuer).equals(withoutFinalSlash(expectedIssuer))) {
            throw new ParseException("it names the issuer '%.200s'".formatted(issuer));
        }
        List<ClientAuthenticationMethod> methods = document.getTokenEndpointAuthMethods();
        return new OidcMetadata(
                issuer,
                required(document.getAuthorizationEndpointURI(), "authorization_endpoint"),
                required(document.getTokenEndpointURI(), "token_endpoint"),
                required(document.getJWKSetURI(), "jwks_uri"),
                optional(document.getRevocationEndpointURI(), "revocation_endpoint"),
                optional(document.getCustomURIParameter("end_session_endpoint"), "end_session_endpoint"),
                methods != null
                        && methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_POST)
                        && !methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC));
    }

    private static String withoutFinalSlash(String url) {
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }

    private static URI required(@Nullable URI given, String name) throws ParseException {
        URI url = optional(given, name);
        if (url == null) {
            throw new ParseException("it has no " + name);
        }
        return url;
    }

    /** Browsers are sent to some of these URLs, so no scheme other than HTTP may pass. */
    private static @Nullable URI optional(@Nullable URI url, String name) throws ParseException {
        if (url == null || (url.getHost() != null && "https".equalsIgnoreCase(url.getScheme()))) {
            return url;
        }
        if ("http".equalsIgnoreCase(url.getScheme())
                && Pattern.matches("(?i)localhost|127(\\.\\d{1,3}){3}|\\[::1]", String.valueOf(url.getHost()))) {
            return url;
        }
        throw new ParseException("its %s is not an https URL".formatted(name));
    }
}
