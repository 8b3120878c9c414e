/** Deduplicates the client library's log messages in the commands. */
@NullMarked
package io.odradek.tools.logging;

import org.jspecify.annotations.NullMarked;
