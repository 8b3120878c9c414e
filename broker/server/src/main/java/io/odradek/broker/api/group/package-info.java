/**
 * Handlers of the group coordinator APIs, one class per API. They split requests by group, translate topic ids and
 * merge the responses. The group logic itself is in the group coordinator.
 */
@NullMarked
package io.odradek.broker.api.group;

import org.jspecify.annotations.NullMarked;
