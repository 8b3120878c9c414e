/** Tests of the leader and follower rules, one rule at a time. */
@NullMarked
package io.odradek.broker.replica.rules;

import org.jspecify.annotations.NullMarked;
