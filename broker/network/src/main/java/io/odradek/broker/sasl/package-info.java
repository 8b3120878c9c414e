/**
 * Authentication: the client and server sides of the SASL mechanisms, as exchanges of tokens, and the credentials they
 * need. Steps that block run on {@link BlockingAuthExecutor}. Read {@link PlainMechanism} for the shape of a server
 * side, then {@link ScramMechanism}; a class that ends in Login is a client side.
 */
@NullMarked
package io.odradek.broker.sasl;

import org.jspecify.annotations.NullMarked;
