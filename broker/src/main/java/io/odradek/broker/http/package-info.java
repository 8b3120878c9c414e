/**
 * The node's HTTP ports: {@code /metrics} for Prometheus and {@code /health}; the port of the console. Started
 * after the Kafka port; nothing a client needs waits for them.
 */
@NullMarked
package io.odradek.broker.http;

import org.jspecify.annotations.NullMarked;
