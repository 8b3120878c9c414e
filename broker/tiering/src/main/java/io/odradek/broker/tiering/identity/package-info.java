/**
 * Establishes that a broker's object store is the cluster's, before anything is uploaded or deleted. A marker in the
 * bucket has the id that the metadata records. Read {@link StoreIdProposer}, then {@link StoreVerifier}.
 */
@NullMarked
package io.odradek.broker.tiering.identity;

import org.jspecify.annotations.NullMarked;
