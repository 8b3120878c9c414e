/**
 * Reads Kafka's message specifications and generates the Java sources of {@code io.odradek.wire.message} and
 * {@code io.odradek.wire.api.ApiKey}. Runs during the build and is never shipped. Read {@link Main}, then
 * {@link SpecMerger} and {@link StructEmitter}.
 */
@NullMarked
package io.odradek.wire.generator;

import org.jspecify.annotations.NullMarked;
