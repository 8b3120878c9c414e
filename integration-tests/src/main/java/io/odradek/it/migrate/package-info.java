/**
 * Fixtures for migration tests: Apache Kafka clusters, topics and groups of every kind, and wrappers for the mirror
 * commands.
 */
@NullMarked
package io.odradek.it.migrate;

import org.jspecify.annotations.NullMarked;
