/**
 * A log directory's journal: one file in which one flush makes the small appends of all its logs
 * durable. Knows segments as files of bytes, and nothing of offsets or batches.
 */
@NullMarked
package io.odradek.log.journal;

import org.jspecify.annotations.NullMarked;
