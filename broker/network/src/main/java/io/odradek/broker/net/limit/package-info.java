/**
 * Limits on the number of connections and on their creation rate, for the broker, a listener or an address. Begin with
 * {@link ConnectionLimits}.
 */
@NullMarked
package io.odradek.broker.net.limit;

import org.jspecify.annotations.NullMarked;
