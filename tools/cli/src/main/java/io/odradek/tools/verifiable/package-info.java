/**
 * {@code kafka-verifiable-producer} and {@code kafka-verifiable-consumer}: test clients that print acknowledgements,
 * consumed records, commits and assignments as JSON lines. System tests parse these lines, so they are Apache's.
 * {@link EventLog} prints them.
 */
@NullMarked
package io.odradek.tools.verifiable;

import org.jspecify.annotations.NullMarked;
