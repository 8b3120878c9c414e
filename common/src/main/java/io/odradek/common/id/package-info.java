/** Kafka's 128-bit ids for clusters, directories and topics. Pure: the source of randomness is an argument. */
@NullMarked
package io.odradek.common.id;

import org.jspecify.annotations.NullMarked;
