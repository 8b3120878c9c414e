/**
 * Tests of the network layer: over real sockets, as clients and other brokers use it, and of its individual components.
 */
@NullMarked
package io.odradek.broker.net;

import org.jspecify.annotations.NullMarked;
