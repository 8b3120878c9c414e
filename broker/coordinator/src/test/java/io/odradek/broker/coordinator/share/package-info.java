/** The share coordinator, without a runtime. */
@NullMarked
package io.odradek.broker.coordinator.share;

import org.jspecify.annotations.NullMarked;
