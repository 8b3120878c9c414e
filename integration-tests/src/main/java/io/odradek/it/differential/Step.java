package io.odradek.it.differential;

/**
 * One action of a client. Its requests are drawn from the seed when it runs, using the ids and epochs that the server
 * has returned so far. Any subset of a sequence's steps is therefore a sequence too.
 *
 * @param pipelined whether the next step's requests follow without waiting for the responses
 */
record Step(Operation operation, long seed, boolean pipelined) {}
