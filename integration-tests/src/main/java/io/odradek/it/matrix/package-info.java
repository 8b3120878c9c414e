/**
 * The client matrix: runs every available Kafka client, as small programs in {@code client-matrix/clients}, against one
 * cluster that loses a node during the run. The programs contain no test logic; this package drives them and checks the
 * results.
 */
@NullMarked
package io.odradek.it.matrix;

import org.jspecify.annotations.NullMarked;
