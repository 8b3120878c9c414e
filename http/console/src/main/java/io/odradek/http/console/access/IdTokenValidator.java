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
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.odradek.http.server.HttpError;
import java.net.MalformedURLException;
import java.text.ParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validates ID tokens (OpenID Connect Core 1.0, section 3.1.3.7) against the provider's published keys, which are
 * cached and reloaded for an unknown key id. Unsigned tokens and shared-secret algorithms are rejected. The OIDC
 * library's validator would ignore {@code nbf}. Thread-safe.
 */
final class IdTokenValidator {
    private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
    private final String clientId;

    IdTokenValidator(OidcMetadata provider, String clientId, OidcHttpClient http) throws MalformedURLException {
        this.clientId = clientId;
        JWKSource<SecurityContext> keys = JWKSourceBuilder.create(
                        provider.keys().toURL(), _ -> new Resource(http.get(provider.keys()), null))
                .refreshAheadCache(false) // It would need a thread.
                .build();
        Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
        algorithms.addAll(JWSAlgorithm.Family.EC);
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(algorithms, keys));
        processor.setJWTClaimsSetVerifier(new DefaultJWTClaimsVerifier<>(
                clientId,
                new JWTClaimsSet.Builder().issuer(provider.issuer()).build(),
                new HashSet<>(List.of("sub", "exp", "iat"))));
    }

    /**
     * Returns the token's subject.
     *
     * @param nonce null for the token of a refresh response
     * @throws HttpError with status 401 if the token is invalid, or 502 if the keys are unavailable
     */
    String subject(@Nullable String idToken, @Nullable String nonce) {
        if (idToken == null) {
            throw invalid("the token response has none");
        }
        JWTClaimsSet claims;
        try {
            claims = processor.process(idToken, null);
        } catch (KeySourceException e) {
            throw new HttpError(
                    502, "Failed to read the identity provider's keys (%s): try again.".formatted(e.getMessage()));
        } catch (ParseException | BadJOSEException | JOSEException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
        if (nonce != null && !nonce.equals(claims.getClaim("nonce"))) {
            throw invalid("its nonce is not that of this sign-in");
        }
        Object party = claims.getClaim("azp");
        if (party == null ? claims.getAudience().size() > 1 : !clientId.equals(party)) {
            throw invalid("its authorized party (azp) is not console.oidc.client.id");
        }
        if (claims.getSubject() == null || claims.getExpirationTime() == null) {
            throw invalid("it has no subject or expiry");
        }
        return claims.getSubject();
    }

    private static HttpError invalid(String reason) {
        return new HttpError(
                401,
                "The identity provider's ID token is invalid (%.300s): sign in again, or ask an administrator."
                        .formatted(reason));
    }
}
