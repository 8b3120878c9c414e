/** The records of Apache Kafka's metadata log, generated from their specifications. Only import and export use them. */
@NullMarked
package io.odradek.wire.kraft;

import org.jspecify.annotations.NullMarked;
