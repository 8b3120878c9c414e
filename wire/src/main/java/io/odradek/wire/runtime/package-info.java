/**
 * Host name resolution for connections to other nodes, over the Kafka protocol and over gRPC. The only threads of this
 * module are here, and no event loop ever blocks on them. Begin with {@link Names}.
 */
@NullMarked
package io.odradek.wire.runtime;

import org.jspecify.annotations.NullMarked;
