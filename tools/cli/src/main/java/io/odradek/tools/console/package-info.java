/**
 * {@code kafka-console-producer} and the console consumers, which convert between text lines and records. Parsing and
 * formatting are in pure classes. Read {@link ConsoleProducerCommand}, then {@link ConsoleConsumerCommand}.
 */
@NullMarked
package io.odradek.tools.console;

import org.jspecify.annotations.NullMarked;
