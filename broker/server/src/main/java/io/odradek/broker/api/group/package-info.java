/**
 * Handlers of the group coordinator APIs, one class per API. They split requests by group, translate topic ids and
 * merge the responses. The group logic itself is in the group coordinator. Begin with {@link GroupApis}; most simple
 * APIs are a {@link SingleGroupApi}.
 */
@NullMarked
package io.odradek.broker.api.group;

import org.jspecify.annotations.NullMarked;
