/**
 * Replaces objects of a remote log by others with the same offsets: compaction, and the merging of small objects. Read
 * {@link Rewrite}, then {@link RemoteCleaning} and {@link MergeSearch}.
 */
@NullMarked
package io.odradek.log.remote.rewrite;

import org.jspecify.annotations.NullMarked;
