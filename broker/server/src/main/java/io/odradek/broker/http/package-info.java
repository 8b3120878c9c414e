/**
 * Serves {@code /metrics} and {@code /health} on the JDK's server, so that a plain node starts without Jetty.
 * {@link HttpEndpoints} has the routes; {@link HttpListener} and {@link HttpRequestExecutor} keep a stalled client from
 * blocking a probe.
 */
@NullMarked
package io.odradek.broker.http;

import org.jspecify.annotations.NullMarked;
