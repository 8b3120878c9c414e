/**
 * The gRPC controller listener: the control service for brokers, the Raft transport between controllers, and the Kafka
 * admin requests that brokers forward.
 *
 * <p>Requests are mapped to commands of the controller's state machine. Only voter changes (KIP-853), which concern the
 * quorum alone, are handled here.
 */
@NullMarked
package io.odradek.controller.server;

import org.jspecify.annotations.NullMarked;
