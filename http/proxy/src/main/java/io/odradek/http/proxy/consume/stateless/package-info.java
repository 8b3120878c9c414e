/**
 * Routes that any node can serve: reading by offset, and the live tail. The client holds the position. Read
 * {@link ReadRoute}, then {@link TailRoutes}.
 */
@NullMarked
package io.odradek.http.proxy.consume.stateless;

import org.jspecify.annotations.NullMarked;
