/**
 * Faults on demand: killed and paused brokers, network partitions, full disks, and delayed, failed or unanswered
 * requests. They enter a broker only through its {@link io.odradek.broker.app.Embedding}, and need no thread of their
 * own. Read {@link Faults}, then {@link EmbeddedBroker} and {@link BrokerNetwork}.
 */
@NullMarked
package io.odradek.testkit.node.fault;

import org.jspecify.annotations.NullMarked;
