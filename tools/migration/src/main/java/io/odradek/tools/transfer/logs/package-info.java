/**
 * Transfers one partition's files between Apache Kafka and Odradek. It knows nothing of other nodes, and never writes
 * to the source. Begin with {@link LogTransfer}.
 */
@NullMarked
package io.odradek.tools.transfer.logs;

import org.jspecify.annotations.NullMarked;
