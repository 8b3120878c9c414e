/**
 * Writes some partitions of one topic to its table, without threads or a consumer. A {@link PartitionCursor} decides which
 * records continue the table, and a {@link TableWriter} turns a {@link Chunk} of them into files and commits. After any
 * failure both are dropped, and new ones begin at the table's positions.
 *
 * <p>Records wait as they were consumed, not in open Parquet files, so that their memory can be counted.
 */
@NullMarked
package io.odradek.iceberg.write;

import org.jspecify.annotations.NullMarked;
