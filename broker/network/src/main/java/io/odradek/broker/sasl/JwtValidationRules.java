package io.odradek.broker.sasl;

import java.util.Set;

/**
 * The rules by which a JWT's claims are validated.
 *
 * @param audiences the token must name one of these; if empty, any audience is accepted
 * @param issuer the required issuer; if empty, any issuer whose keys are known
 * @param userClaim the claim that names the user
 * @param scopeClaim the claim that holds the scope
 * @param skewSeconds the allowed clock skew
 */
public record JwtValidationRules(
        Set<String> audiences, String issuer, String userClaim, String scopeClaim, int skewSeconds) {}
