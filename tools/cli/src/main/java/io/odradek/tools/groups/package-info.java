/**
 * {@code kafka-consumer-groups}, {@code kafka-share-groups}, {@code kafka-streams-groups} and {@code kafka-groups}:
 * list and describe groups, and reset or delete their offsets. Option validation and output formatting are in pure
 * classes. {@link ConsumerGroupsCommand} is the model of the others.
 */
@NullMarked
package io.odradek.tools.groups;

import org.jspecify.annotations.NullMarked;
