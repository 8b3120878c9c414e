/** Apache Kafka's metadata log (KIP-630, KIP-631): read into our records, and written from them. */
@NullMarked
package io.odradek.tools.transfer.kraft;

import org.jspecify.annotations.NullMarked;
