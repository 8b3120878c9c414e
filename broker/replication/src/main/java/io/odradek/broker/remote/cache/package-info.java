/**
 * The broker-wide cache of remote logs: its memory budget, shared downloads and the fetch quota. Thread-safe. The
 * budget also covers downloads in flight, so slow stores cannot exhaust memory. Read {@link RemoteCache}, then
 * {@link CachePool} and {@link CacheReader}.
 */
@NullMarked
package io.odradek.broker.remote.cache;

import org.jspecify.annotations.NullMarked;
