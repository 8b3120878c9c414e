/**
 * What a partition checks about producers and their transactions before it appends: the limit on producer ids, unknown
 * producers, the verification of transactional writes, and transaction markers.
 */
@NullMarked
package io.odradek.broker.replica.producer;

import org.jspecify.annotations.NullMarked;
