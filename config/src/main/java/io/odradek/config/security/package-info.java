/**
 * The keys of TLS, SASL, the authorizer, plug-ins and the HTTP listeners' sign-in. They are declared like all others,
 * and {@link SecurityKeys} has the most general ones.
 */
@NullMarked
package io.odradek.config.security;

import org.jspecify.annotations.NullMarked;
