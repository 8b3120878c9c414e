/** Tests of replication quotas. */
@NullMarked
package io.odradek.broker.replica.throttle;

import org.jspecify.annotations.NullMarked;
