/**
 * One node's {@code server.properties}: the parsed values ({@link BrokerConfig}), and what follows from several keys
 * ({@link NodeTopology}). An unknown key gets a warning with a suggestion, but a security setting that would have no
 * effect prevents startup. Read them in that order.
 */
@NullMarked
package io.odradek.config.node;

import org.jspecify.annotations.NullMarked;
