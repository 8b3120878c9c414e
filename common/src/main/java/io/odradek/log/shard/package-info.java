/**
 * The threading abstraction: a single-threaded event loop with its clock ({@link io.odradek.log.shard.Shard}), and the
 * heartbeat that shows how long it has been busy ({@link io.odradek.log.shard.Turn}).
 */
@NullMarked
package io.odradek.log.shard;

import org.jspecify.annotations.NullMarked;
