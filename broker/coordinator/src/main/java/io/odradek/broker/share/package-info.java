/**
 * Share partitions (KIP-932) on their leaders: the sessions of share consumers and, for each share partition, the code
 * that reads the log, hands out records, persists delivery state through the share coordinator and writes dead-letter
 * records. The pure delivery rules are in the {@code rules} subpackage.
 */
@NullMarked
package io.odradek.broker.share;

import org.jspecify.annotations.NullMarked;
