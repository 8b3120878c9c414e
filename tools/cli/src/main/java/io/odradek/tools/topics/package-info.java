/**
 * {@code kafka-topics}: creates, lists, describes, alters and deletes topics. Output formatting is in pure functions;
 * the rest calls the admin client.
 */
@NullMarked
package io.odradek.tools.topics;

import org.jspecify.annotations.NullMarked;
