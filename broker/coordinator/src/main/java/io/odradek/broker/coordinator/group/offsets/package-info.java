/**
 * Committed offsets: their table, and how they are committed, fetched, expired and deleted. Each group type decides
 * which members may commit. Pure.
 *
 * <p>The table changes only by replaying records, and each appended record is replayed immediately. Read
 * {@link OffsetTable}, then {@link OffsetCommits} and {@link OffsetFetches}.
 */
@NullMarked
package io.odradek.broker.coordinator.group.offsets;

import org.jspecify.annotations.NullMarked;
