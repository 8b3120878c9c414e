/**
 * Committed offsets: their table, and how they are committed, fetched, expired and deleted. Each group type decides
 * which members may commit. Pure.
 *
 * <p>The table changes only by replaying records, and each appended record is replayed immediately.
 */
@NullMarked
package io.odradek.broker.coordinator.group.offsets;

import org.jspecify.annotations.NullMarked;
