/**
 * Decides where a tiered partition's whole log and local log start. {@link TotalRetention} and {@link LocalRetention}
 * compute the two offsets, and {@link TieredRetention} moves them.
 */
@NullMarked
package io.odradek.broker.tiering.retention;

import org.jspecify.annotations.NullMarked;
