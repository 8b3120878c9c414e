/**
 * Runs the controller's state machine over the Raft log, on the controller's event loop: proposes decisions, responds
 * once they commit, publishes metadata to subscribers and monitors broker sessions. Contains no gRPC. Read
 * {@link ControllerLoop}, then {@link MetadataPublisher} and {@link BrokerLivenessMonitor}.
 */
@NullMarked
package io.odradek.controller.runtime;

import org.jspecify.annotations.NullMarked;
