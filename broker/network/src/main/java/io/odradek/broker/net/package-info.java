/**
 * The broker's network layer: event loops, client connections, framing, memory budgets for requests and responses, and
 * the dispatch of requests to handlers. Also the connections to other brokers.
 *
 * <p>The meaning of an API is left to its handler. Here the API only determines which memory budget a request is
 * charged to, and which clients may connect above the connection limits.
 */
@NullMarked
package io.odradek.broker.net;

import org.jspecify.annotations.NullMarked;
