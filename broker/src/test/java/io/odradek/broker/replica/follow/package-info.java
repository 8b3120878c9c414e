/** Fetching from leaders. */
@NullMarked
package io.odradek.broker.replica.follow;

import org.jspecify.annotations.NullMarked;
