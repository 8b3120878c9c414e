/**
 * Deduplicates the client library's log messages in the commands. It logs the same warning on every retry.
 * {@link RepeatFilter} decides.
 */
@NullMarked
package io.odradek.tools.logging;

import org.jspecify.annotations.NullMarked;
