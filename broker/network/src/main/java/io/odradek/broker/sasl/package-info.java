/**
 * Authentication: the client and server sides of the SASL mechanisms, as exchanges of tokens, and the credentials they
 * need. Steps that block run on {@link io.odradek.broker.sasl.BlockingAuthExecutor}.
 */
@NullMarked
package io.odradek.broker.sasl;

import org.jspecify.annotations.NullMarked;
