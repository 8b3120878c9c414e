/**
 * The in-memory gRPC channel between a cluster's brokers and its controller. It needs no port, and serializes nothing.
 * Begin with {@link InMemoryControl}.
 */
@NullMarked
package io.odradek.testkit.node.link;

import org.jspecify.annotations.NullMarked;
