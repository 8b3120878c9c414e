/** What a broker has found and repaired in its replicas: the counters and the latest incidents. Thread-safe. */
@NullMarked
package io.odradek.broker.replica.integrity;

import org.jspecify.annotations.NullMarked;
