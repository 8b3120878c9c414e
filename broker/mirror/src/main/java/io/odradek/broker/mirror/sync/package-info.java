/**
 * Everything that follows a source apart from its records. One broker does this for each mirror, in the independent loops of
 * {@code MirrorSync}. It keeps no state that its successor needs, and the controller fences it if it was replaced.
 *
 * <p>A <i>cut</i> is a set of partition and group offsets at which no transaction is partly committed. Only Odradek can take
 * one. {@code OffsetSync} records a cut in the metadata once its records have arrived, and a failover goes back to it.
 */
@NullMarked
package io.odradek.broker.mirror.sync;

import org.jspecify.annotations.NullMarked;
