/**
 * The records that coordinators store in their internal topics, in Apache Kafka's formats. The record classes are
 * generated from its specifications; the handwritten classes serialize keys and values. Begin with
 * {@link CoordinatorRecord}.
 */
@NullMarked
package io.odradek.wire.coordinator;

import org.jspecify.annotations.NullMarked;
