/**
 * What consumer instances, reads and tails share: limits, fetchers, and the JSON form of a record. Begin with
 * {@link Readers}.
 */
@NullMarked
package io.odradek.http.proxy.consume.support;

import org.jspecify.annotations.NullMarked;
