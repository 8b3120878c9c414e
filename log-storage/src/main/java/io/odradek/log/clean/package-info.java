/**
 * The building blocks of log compaction: the offset map, the decision which records to retain, and the compacted copy
 * of a segment. Nothing here depends on a log; {@link io.odradek.log.partition.Cleaning} combines the parts. Read
 * {@link KeyScan}, then {@link BatchCleaner} and {@link CleanWork}.
 */
@NullMarked
package io.odradek.log.clean;

import org.jspecify.annotations.NullMarked;
