/**
 * Applies the broker's authorizer and audit log to the callers of the schema registry and the REST proxy. Begin with
 * {@link HttpAuthorizer}.
 */
@NullMarked
package io.odradek.broker.authorizer.http;

import org.jspecify.annotations.NullMarked;
