/** Starts Apache Kafka and Odradek from the same security settings, and compares which clients they admit and what those may do. */
@NullMarked
package io.odradek.it.differential.security;

import org.jspecify.annotations.NullMarked;
