/**
 * The Kafka protocol's APIs with their versions ({@code ApiKey}, generated) and its error codes. Constants only;
 * nothing here reads or writes messages.
 */
@NullMarked
package io.odradek.wire.api;

import org.jspecify.annotations.NullMarked;
