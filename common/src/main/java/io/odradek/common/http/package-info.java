/**
 * What the HTTP server needs from the node to authenticate, authorize, audit and throttle requests. These types use
 * only the JDK. Implementations are called concurrently on virtual threads, and may block. Read {@link Authenticator},
 * then {@link AccessControl}.
 */
@NullMarked
package io.odradek.common.http;

import org.jspecify.annotations.NullMarked;
