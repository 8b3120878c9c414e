/**
 * The driver of the Raft core: runs it on one event loop, performs its writes sequentially on an I/O executor, and
 * applies committed commands to the state machine. The only package of the module that creates threads. It makes no
 * consensus decisions. Begin with {@link RaftNode}.
 */
@NullMarked
package io.odradek.raft.runtime;

import org.jspecify.annotations.NullMarked;
