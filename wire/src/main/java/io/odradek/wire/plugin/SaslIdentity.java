package io.odradek.wire.plugin;

import java.util.Map;
import java.util.Set;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/**
 * The result of a SASL authentication, as a principal builder sees it.
 *
 * @param authorizationId the user; for GSSAPI the full Kerberos name, before {@code sasl.kerberos.principal.to.local.rules}
 * @param token for the built-in OAUTHBEARER mechanism, else null
 * @param extensions validated SASL extensions, such as {@code tokenauth=true} for a delegation token
 * @param server the completed server where there is one (GSSAPI, or a {@link SaslServerPlugin}), else null
 */
public record SaslIdentity(
        String mechanism,
        String authorizationId,
        @Nullable BearerToken token,
        Map<String, String> extensions,
        @Nullable SaslServer server) {

    public SaslIdentity(String mechanism, String authorizationId) {
        this(mechanism, authorizationId, null, Map.of(), null);
    }

    /** A validated OAuth token; {@code value} is its compact serialization. */
    public record BearerToken(String value, Set<String> scope, long expiresAtMs) {
        @Override
        public String toString() {
            return "BearerToken[expiresAtMs=" + expiresAtMs + "]";
        }
    }
}
