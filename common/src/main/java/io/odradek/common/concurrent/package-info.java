/**
 * Two small helpers for code that several threads share: a bounded cache, and the collection of results from event
 * loops.
 */
@NullMarked
package io.odradek.common.concurrent;

import org.jspecify.annotations.NullMarked;
