/**
 * Runs a cluster's nodes in an isolated class loader or a child JVM. Not part of the API: it may change at any time.
 * The application's libraries must not meet the node's. Read {@link InProcessBackend}, then {@link ChildJvmBackend}.
 */
@NullMarked
package io.odradek.testkit.internal;

import org.jspecify.annotations.NullMarked;
