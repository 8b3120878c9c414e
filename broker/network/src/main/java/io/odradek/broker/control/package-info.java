/**
 * The security of connections to controllers: TLS, SASL and connection limits, which run on a connection before gRPC
 * takes it over. Kafka admin clients share the port, and are separated from nodes here. The handlers use the copy of
 * Netty inside gRPC. Read {@link ControllerListener}, then {@link PeerIdentifier} and {@link ControllerConnector}.
 */
@NullMarked
package io.odradek.broker.control;

import org.jspecify.annotations.NullMarked;
