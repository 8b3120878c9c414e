/** Tests of a hosted replica's components. */
@NullMarked
package io.odradek.broker.replica.stats;

import org.jspecify.annotations.NullMarked;
