package io.odradek.http.console.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.Resource;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.odradek.http.server.HttpError;
import java.net.MalformedURLException;
import java.text.ParseException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validates ID tokens (OpenID Connect Core 1.0, section 3.1.3.7) against the provider's published keys, which are
 * cached and reloaded for an unknown key id. Unsigned tokens and shared-secret algorithms are rejected. Thread-safe.
 */
final class IdTokenValidator {
    private final IDTokenValidator validator;

    IdTokenValidator(OidcMetadata provider, String clientId, OidcHttpClient http) throws MalformedURLException {
        JWKSource<SecurityContext> keys = JWKSourceBuilder.create(
                        provider.keys().toURL(), _ -> new Resource(http.get(provider.keys()), null))
                .refreshAheadCache(false) // It would need a thread.
                .build();
        Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
        algorithms.addAll(JWSAlgorithm.Family.EC);
        this.validator = new IDTokenValidator(
                new Issuer(provider.issuer()),
                new ClientID(clientId),
                new JWSVerificationKeySelector<>(algorithms, keys),
                null);
    }

    /**
     * Returns the token's subject.
     *
     * @param nonce null for the token of a refresh response
     * @throws HttpError with status 401 if the token is invalid, or 502 if the keys are unavailable
     */
    String subject(@Nullable String idToken, @Nullable Nonce nonce) {
        if (idToken == null) {
            throw invalid("the token response has none");
        }
        IDTokenClaimsSet claims;
        try {
            claims = validator.validate(JWTParser.parse(idToken), nonce);
        } catch (KeySourceException e) {
            throw new HttpError(
                    502, "Failed to read the identity provider's keys (%s): try again.".formatted(e.getMessage()));
        } catch (ParseException | BadJOSEException | JOSEException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
        if (claims.getAuthorizedParty() == null
                ? claims.getAudience().size() > 1
                : !claims.getAuthorizedParty()
                        .getValue()
                        .equals(validator.getClientID().getValue())) {
            throw invalid("its authorized party (azp) is not console.oidc.client.id");
        }
        return claims.getSubject().getValue();
    }

    private static HttpError invalid(String reason) {
        return new HttpError(
                401,
                "The identity provider's ID token is invalid (%.300s): sign in again, or ask an administrator."
                        .formatted(reason));
    }
}
