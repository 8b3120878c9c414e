/**
 * {@code kafka-rolling-restart.sh}: restarts one node at a time, with a command that the operator supplies. It observes
 * nodes only through the Kafka protocol and their ports, so it works with every release, and with Apache Kafka in KRaft
 * mode. Read {@link NodeRestart}, then {@link RollSnapshot}.
 */
@NullMarked
package io.odradek.tools.roll;

import org.jspecify.annotations.NullMarked;
