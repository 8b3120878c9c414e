/**
 * Server configuration: the values of a {@code server.properties} ({@link
 * io.odradek.broker.config.BrokerConfig}), and what several keys say together ({@link
 * io.odradek.broker.config.NodeTopology}). The keys are declared in {@code controller.image.config},
 * the configs of topics are there, too. Nothing here acts on a value.
 */
@NullMarked
package io.odradek.broker.config;

import org.jspecify.annotations.NullMarked;
