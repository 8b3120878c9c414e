/**
 * The group coordinator: dispatches each request to its group's protocol, and lists, describes and deletes groups.
 * Pure.
 */
@NullMarked
package io.odradek.broker.coordinator.group;

import org.jspecify.annotations.NullMarked;
