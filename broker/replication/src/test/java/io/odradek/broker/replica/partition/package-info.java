/** Tests of a hosted replica's components. */
@NullMarked
package io.odradek.broker.replica.partition;

import org.jspecify.annotations.NullMarked;
