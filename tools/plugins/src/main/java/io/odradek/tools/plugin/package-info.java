/**
 * Adapters from {@code io.odradek.wire.plugin} to Apache Kafka's plug-in interfaces. They run inside a node, in {@code
 * PluginClassLoader}, and never call a plug-in on the caller's thread.
 */
@NullMarked
package io.odradek.tools.plugin;

import org.jspecify.annotations.NullMarked;
