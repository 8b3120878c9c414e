/**
 * Reads Apache Kafka's KRaft metadata log (KIP-630, KIP-631) into Odradek's metadata records, and writes a KRaft
 * snapshot from them. An import begins at {@link KraftLogReader}, and an export at {@link KraftSnapshotWriter}.
 */
@NullMarked
package io.odradek.tools.transfer.kraft;

import org.jspecify.annotations.NullMarked;
