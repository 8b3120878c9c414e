/** Plug-ins written for Apache Kafka's interfaces, in running nodes. */
@NullMarked
package io.odradek.it.plugin;

import org.jspecify.annotations.NullMarked;
