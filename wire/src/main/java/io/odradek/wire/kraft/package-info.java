/** The records of Apache Kafka's metadata log, generated from their specifications. Only tools use them. */
@NullMarked
package io.odradek.wire.kraft;

import org.jspecify.annotations.NullMarked;
