/**
 * Copies records. The leader of a mirror partition fetches from the source as a consumer does, on its own event loop, and
 * its followers replicate from it as usual.
 *
 * <p>Read {@code MirroredPartition} first. {@code SourceBroker} is the fetch loop, {@code MirrorLog} the local log, and
 * {@code Handover} the steps at both ends of a copy. A leader keeps nothing that its successor needs: the position is the
 * log end offset, and everything else is in the metadata.
 *
 * <p>Batches get this cluster's leader epochs, so replication needs no rule of its own for mirrors. A source that was
 * truncated or re-created is therefore recognized by content: whenever a fetch restarts, the last batch is fetched again
 * and compared.
 */
@NullMarked
package io.odradek.broker.mirror.fetch;

import org.jspecify.annotations.NullMarked;
