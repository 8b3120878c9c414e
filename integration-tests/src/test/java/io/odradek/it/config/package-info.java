/** Compares the declarations of configuration keys with Apache Kafka's. */
@NullMarked
package io.odradek.it.config;

import org.jspecify.annotations.NullMarked;
