/**
 * The leader's jobs that replace objects of a remote log: compaction, and the merging of small objects. Read
 * {@link RewriteService}, then {@link RewriteRun}.
 */
@NullMarked
package io.odradek.broker.tiering.rewrite;

import org.jspecify.annotations.NullMarked;
