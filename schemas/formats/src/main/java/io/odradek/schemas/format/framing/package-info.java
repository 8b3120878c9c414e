/**
 * How a Kafka record names its schema: the prefix or header of Confluent's serializers, and subject names. Pure. Begin
 * with {@link RecordFrame}.
 */
@NullMarked
package io.odradek.schemas.format.framing;

import org.jspecify.annotations.NullMarked;
