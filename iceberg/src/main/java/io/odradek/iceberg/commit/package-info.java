/**
 * Writes each record to a table exactly once. The table itself holds each partition's next offset ({@link TableOffsets}), and
 * one Iceberg transaction adds files and advances those offsets, provided that they are still the ones from which the
 * files were written ({@link GuardedCommit}). So a writer that was paused, has lost its partitions or repeats a commit adds
 * nothing twice, and writers need no coordinator.
 *
 * <p>Offsets in Kafka were rejected, because they cannot be committed together with the files. Snapshot summaries alone were
 * rejected, because anyone may expire snapshots.
 */
@NullMarked
package io.odradek.iceberg.commit;

import org.jspecify.annotations.NullMarked;
