/**
 * Runs whole clusters as a user does: with a distribution's scripts, server.properties files, processes and signals.
 * Nothing here depends on a node's internals, so the same tests can run against Apache Kafka.
 */
@NullMarked
package io.odradek.it.cluster;

import org.jspecify.annotations.NullMarked;
