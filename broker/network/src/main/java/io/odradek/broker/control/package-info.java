/**
 * The security of connections to controllers: TLS, SASL and connection limits, which run on a connection before gRPC takes
 * it over. The handlers use the copy of Netty inside gRPC.
 */
@NullMarked
package io.odradek.broker.control;

import org.jspecify.annotations.NullMarked;
