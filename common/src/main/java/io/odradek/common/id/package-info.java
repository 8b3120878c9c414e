/** Kafka's 128-bit ids for clusters, directories and topics, and reserved topic names. Pure: the source of randomness is an argument. */
@NullMarked
package io.odradek.common.id;

import org.jspecify.annotations.NullMarked;
