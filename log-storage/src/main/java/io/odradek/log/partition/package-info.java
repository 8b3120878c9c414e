/**
 * {@link io.odradek.log.partition.PartitionLog}, the log of one partition: segments, leader epochs, producer state,
 * flushing and recovery. Confined to an event loop. Nothing here knows about replicas or the network; the high
 * watermark is passed as an argument. Files are opened only through {@link io.odradek.log.io.Disk}.
 */
@NullMarked
package io.odradek.log.partition;

import org.jspecify.annotations.NullMarked;
