/**
 * Records over HTTP. It reaches the brokers as a Kafka client. So the brokers enforce ACLs and quotas. Begin with
 * {@link RestProxy}.
 */
@NullMarked
package io.odradek.http.proxy;

import org.jspecify.annotations.NullMarked;
