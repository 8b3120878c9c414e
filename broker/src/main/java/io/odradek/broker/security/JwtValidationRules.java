package io.odradek.broker.security;

import java.util.Set;

/**
 * What a token must say beside who bears it.
 *
 * @param audiences for one of which it must be; none: for anybody
 * @param issuer who must have made it; empty: anybody whose keys are known
 * @param userClaim where it names its bearer
 * @param scopeClaim where it has its scope
 * @param skewSeconds by which clocks may differ
 */
public record JwtValidationRules(Set<String> audiences, String issuer, String userClaim, String scopeClaim, int skewSeconds) {
    public JwtValidationRules(Set<String> audiences, String issuer, String userClaim, int skewSeconds) {
        this(audiences, issuer, userClaim, "scope", skewSeconds);
    }
}
