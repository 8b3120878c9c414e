/** What a migration begins with and is done by: Apache Kafka's nodes, topics and groups of every kind, the commands. */
@NullMarked
package io.odradek.it.migrate;

import org.jspecify.annotations.NullMarked;
