/**
 * {@code kafka-delegation-tokens}: manages delegation tokens, with which a client temporarily acts as a user (KIP-48).
 */
@NullMarked
package io.odradek.tools.tokens;

import org.jspecify.annotations.NullMarked;
