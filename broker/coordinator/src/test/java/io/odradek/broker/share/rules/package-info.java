/** The pure rules of share partitions. */
@NullMarked
package io.odradek.broker.share.rules;

import org.jspecify.annotations.NullMarked;
