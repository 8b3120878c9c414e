package io.odradek.broker.sasl;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.odradek.broker.sasl.RefreshingCredential.Expiring;
import io.odradek.broker.sasl.RefreshingCredential.RejectedCredentialsException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Gets this node's own JWT, by the client credentials grant (RFC 6749, section 4.4) or from a file.
 *
 * @param client null for a file
 * @param userClaim the claim that names the user
 */
public record TokenRetriever(
        OAuthEndpoint endpoint, @Nullable Client client, String userClaim)
        implements RefreshingCredential.Source<TokenRetriever.Token> {

    /** @param scope empty for none */
    public record Client(String id, String secret, String scope, boolean urlEncoded) {
        String authorization() {
            String pair = urlEncoded ? encoded(id) + ":" + encoded(secret) : id + ":" + secret;
            return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
        }

        /** Without {@code urlEncoded} the scope goes as written, so an operator may have encoded it. */
        String form() {
            String grant = "grant_type=client_credentials";
            return scope.isEmpty() ? grant : grant + "&scope=" + (urlEncoded ? encoded(scope) : scope);
        }

        private static String encoded(String text) {
            return URLEncoder.encode(text, StandardCharsets.UTF_8);
        }

        @Override
        public String toString() {
            return "Client[" + id + "]";
        }
    }

    public record Token(String value, String user) {
        @Override
        public String toString() {
            return "Token[" + user + "]";
        }
    }

    @Override
    public Expiring<Token> fetch() throws IOException {
        try {
            String value = client == null ? endpoint.get() : request(client);
            JWTClaimsSet claims = SignedJWT.parse(value).getJWTClaimsSet();
            if (!(claims.getClaim(userClaim) instanceof String user) || claims.getExpirationTime() == null) {
                throw new RejectedCredentialsException("the token lacks the claim exp or " + userClaim);
            }
            return new Expiring<>(
                    new Token(value, user.trim()),
                    claims.getExpirationTime().toInstant().toEpochMilli());
        } catch (ParseException e) {
            // The parser's message may quote the token.
            throw new RejectedCredentialsException("the endpoint did not return a signed JWT");
        }
    }

    private String request(Client credentials) throws IOException, ParseException {
        Map<String, Object> response =
                JSONObjectUtils.parse(endpoint.post(credentials.authorization(), credentials.form()));
        if (!(response.getOrDefault("access_token", response.get("id_token")) instanceof String token)) {
            throw new RejectedCredentialsException("the endpoint's response has no access_token");
        }
        return token.strip();
    }

    @Override
    public String name() {
        return "the OAuth token from " + endpoint;
    }
}
