/** Computes the delays between retries. Pure: callers do the waiting. */
@NullMarked
package io.odradek.common.retry;

import org.jspecify.annotations.NullMarked;
