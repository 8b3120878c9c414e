/**
 * The Raft algorithm as a pure state machine: state and one input in, outputs out, with one class per concern. Contains
 * no clock, thread, file or random source; time and randomness are arguments.
 */
@NullMarked
package io.odradek.raft.core;

import org.jspecify.annotations.NullMarked;
