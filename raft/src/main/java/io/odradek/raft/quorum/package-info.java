/**
 * Voter sets and majorities: the allowed changes of a set, its binary format, and whether enough voters have voted or
 * replicated an entry. Immutable values and pure functions. Begin with {@link VoterSet}.
 */
@NullMarked
package io.odradek.raft.quorum;

import org.jspecify.annotations.NullMarked;
