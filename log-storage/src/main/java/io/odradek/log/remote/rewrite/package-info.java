/** Replaces objects of a remote log by others with the same offsets: compaction, and the merging of small objects. */
@NullMarked
package io.odradek.log.remote.rewrite;

import org.jspecify.annotations.NullMarked;
