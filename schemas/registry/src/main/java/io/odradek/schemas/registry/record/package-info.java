/**
 * The keys and values of {@code _schemas}, in the format of Confluent's registry. Pure. Other registries spell the same
 * key with other bytes, so {@link RecordKey} holds its meaning. Read {@link RecordReader}, then {@link RecordWriter}.
 */
@NullMarked
package io.odradek.schemas.registry.record;

import org.jspecify.annotations.NullMarked;
