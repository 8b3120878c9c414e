/**
 * A broker's connections to other brokers. Replica fetchers and coordinators see only {@link PeerTransport} and {@link
 * PeerLink}, which the simulator replaces; {@link PeerClient} implements them on the event loops. {@link
 * InterBrokerRequestSender} adds addresses and reconnects for single requests. Their responses may overtake each other,
 * so a request that waits for replication does not hold up the others on its connection.
 */
@NullMarked
package io.odradek.broker.net.peer;

import org.jspecify.annotations.NullMarked;
