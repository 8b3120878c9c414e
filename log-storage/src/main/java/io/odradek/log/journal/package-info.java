/**
 * The journal, a write-ahead log per log directory, in which one fsync makes the small appends of all its partitions
 * durable. It treats segments as plain byte files and knows nothing about offsets or batches. Read {@link Journal},
 * then {@link JournalAppender} and {@link JournalBacklog}.
 */
@NullMarked
package io.odradek.log.journal;

import org.jspecify.annotations.NullMarked;
