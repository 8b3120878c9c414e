/**
 * {@code kafka-topics}: creates, lists, describes, alters and deletes topics. Output formatting is in pure functions;
 * the rest calls the admin client. Read {@link TopicsCommand}, then {@link TopicActions} and {@link TopicDescriber}.
 */
@NullMarked
package io.odradek.tools.topics;

import org.jspecify.annotations.NullMarked;
