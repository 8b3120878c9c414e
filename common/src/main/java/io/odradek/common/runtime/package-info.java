/**
 * Helpers for the code around the pure cores that several threads share: an event loop on an executor, a bounded cache,
 * the collection of results from event loops, and the base of our own loggers.
 */
@NullMarked
package io.odradek.common.runtime;

import org.jspecify.annotations.NullMarked;
