/**
 * The gRPC controller listener: the control service for brokers ({@link ControlService}), and the Raft transport
 * between controllers ({@link GrpcRaftTransport}). Requests are mapped to commands of the controller's state machine.
 * {@link ControlServer} assembles them.
 */
@NullMarked
package io.odradek.controller.server;

import org.jspecify.annotations.NullMarked;
