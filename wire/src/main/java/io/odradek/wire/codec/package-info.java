/**
 * The encoding of the Kafka protocol's numbers, strings, arrays and tagged fields, read and written within hard limits.
 * It works on buffers, and knows neither sockets nor individual messages. Read {@link Message}, then {@link WireReader}
 * and {@link WireWriter}.
 */
@NullMarked
package io.odradek.wire.codec;

import org.jspecify.annotations.NullMarked;
