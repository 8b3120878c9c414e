/**
 * Authentication: the client and server sides of the SASL mechanisms, as exchanges of tokens, and the credentials they
 * need. Steps that block run on {@link io.odradek.broker.security.BlockingAuthExecutor}.
 */
@NullMarked
package io.odradek.broker.security;

import org.jspecify.annotations.NullMarked;
