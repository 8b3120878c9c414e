/**
 * The remote log of tiered storage: a partition's records as immutable objects in a bucket, and the manifest that lists
 * them.
 *
 * <p>Nothing here owns a thread, a clock or a random source. Futures complete on the thread of the store or of the
 * caller's executor. Bytes from the bucket that fail verification give an {@code ObjectStoreException} of kind
 * {@code CORRUPT}.
 */
@NullMarked
package io.odradek.log.remote;

import org.jspecify.annotations.NullMarked;
