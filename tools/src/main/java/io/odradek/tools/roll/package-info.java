/**
 * {@code kafka-rolling-restart}: one node after the other, by a command that the operator gives. It knows the nodes
 * only by the Kafka protocol and their ports, so it works with every release, and with Apache Kafka in KRaft mode.
 */
@NullMarked
package io.odradek.tools.roll;

import org.jspecify.annotations.NullMarked;
