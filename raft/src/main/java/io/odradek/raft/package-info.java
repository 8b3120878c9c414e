/**
 * Raft consensus as a library: a replicated log of opaque commands and the state machine that it drives. This package
 * is the module's public API; it is independent of topics, gRPC and threads. Read {@link Raft}, then
 * {@link StateMachine} and {@link RaftConfig}.
 */
@NullMarked
package io.odradek.raft;

import org.jspecify.annotations.NullMarked;
