/**
 * The production object stores and their threads. {@link io.odradek.common.objectstore.runtime.ObjectStores} opens the
 * configured one.
 */
@NullMarked
package io.odradek.common.objectstore.runtime;

import org.jspecify.annotations.NullMarked;
