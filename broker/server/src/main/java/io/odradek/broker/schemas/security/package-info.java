/**
 * Secures the listeners of the schema registry and the REST proxy with the node's own users, authorizer, quotas and audit
 * log. {@link io.odradek.broker.schemas.security.HttpSecurity} is the entry point. Requests call it on virtual threads.
 */
@NullMarked
package io.odradek.broker.schemas.security;

import org.jspecify.annotations.NullMarked;
