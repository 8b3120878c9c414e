/**
 * Keeps the ends of recently written segments in memory, below the {@link io.odradek.log.io.Disk} interface, so that the journal,
 * followers and tailing consumers need no system call to read them. Where the journal makes appends durable, the segment
 * itself is written later, in large pieces. Read {@link TailBufferDisk}, then {@link TailBuffer}.
 */
@NullMarked
package io.odradek.log.tail;

import org.jspecify.annotations.NullMarked;
