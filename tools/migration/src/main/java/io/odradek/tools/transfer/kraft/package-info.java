/**
 * Reads Apache Kafka's KRaft metadata log (KIP-630, KIP-631) into Odradek's metadata records, and writes a KRaft
 * snapshot from them.
 */
@NullMarked
package io.odradek.tools.transfer.kraft;

import org.jspecify.annotations.NullMarked;
