/**
 * Keeps a table fast to read and bounded in size: {@link FileMerge} merges small files and drops deleted rows,
 * {@link SnapshotExpiry} removes old versions with their files, and {@link OrphanSweep} what failed commits have left. Each is
 * safe beside any other writer, so it needs no lock; a conflict only wastes its work.
 */
@NullMarked
package io.odradek.iceberg.upkeep;

import org.jspecify.annotations.NullMarked;
