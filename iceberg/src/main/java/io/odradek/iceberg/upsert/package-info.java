/**
 * Keeps only the latest row of each key. A table is partitioned by Kafka partition, so each file has one owner, which deletes
 * its outdated rows by position. Equality deletes were rejected: they make every reader join, and some readers refuse them.
 *
 * <p>A commit looks for its keys ({@link ChangedKeys}) in every file of their partitions. Files never change, so the hashes of
 * their keys can be cached without invalidation ({@link KeyIndex}); a file that does not fit has its key column read again.
 * A hash has 96 bits and a random seed, so a billion lookups among ten million rows err with a probability below 10^-12.
 */
@NullMarked
package io.odradek.iceberg.upsert;

import org.jspecify.annotations.NullMarked;
