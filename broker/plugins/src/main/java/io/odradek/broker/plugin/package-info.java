/**
 * Adapters from {@code io.odradek.wire.plugin} to Apache Kafka's plug-in interfaces. They run inside a node, in
 * {@code PluginClassPath}, and never call a plug-in on the caller's thread. A plug-in may block or hang, so each has a
 * {@link PluginExecutor} with a timeout. Begin with {@link PluginHost}.
 */
@NullMarked
package io.odradek.broker.plugin;

import org.jspecify.annotations.NullMarked;
