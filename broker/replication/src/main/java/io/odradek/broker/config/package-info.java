/**
 * Server configuration: the parsed values of {@code server.properties} ({@link io.odradek.broker.config.BrokerConfig})
 * and the settings derived from several keys ({@link io.odradek.broker.config.NodeTopology}). The keys themselves, and
 * the topic configs, are declared in {@code BrokerKeys} and {@code TopicKeys}. Nothing here acts on a value.
 */
@NullMarked
package io.odradek.broker.config;

import org.jspecify.annotations.NullMarked;
