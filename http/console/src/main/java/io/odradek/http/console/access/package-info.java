/**
 * Sign-in for the web console, by password or OpenID Connect. The cluster checks passwords, access tokens and
 * permissions, because the node may be a controller without a Kafka listener; failures count in the node's one
 * {@code LoginThrottle}. Read {@link ConsoleAccess}, then {@link ConsoleAuthenticator} and {@link OidcAuthenticator}.
 */
@NullMarked
package io.odradek.http.console.access;

import org.jspecify.annotations.NullMarked;
