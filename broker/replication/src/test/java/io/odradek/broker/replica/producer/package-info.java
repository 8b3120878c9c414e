/** Tests of a hosted replica's components. */
@NullMarked
package io.odradek.broker.replica.producer;

import org.jspecify.annotations.NullMarked;
