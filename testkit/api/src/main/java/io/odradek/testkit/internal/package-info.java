/**
 * Runs a cluster's nodes in an isolated class loader. Not part of the API: it may change at any time.
 * The application's libraries must not meet the node's. Start with {@link InProcessBackend}.
 */
@NullMarked
package io.odradek.testkit.internal;

import org.jspecify.annotations.NullMarked;
