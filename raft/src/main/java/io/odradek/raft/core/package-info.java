/**
 * The Raft algorithm as a pure state machine: state and one input in, outputs out, with one class per concern. Contains
 * no clock, thread, file or random source; time and randomness are arguments. Read {@link RaftCore}, then
 * {@link LeaderElection} and {@link LeaderReplication}.
 */
@NullMarked
package io.odradek.raft.core;

import org.jspecify.annotations.NullMarked;
