/** Tests of committed offsets. */
@NullMarked
package io.odradek.broker.coordinator.group.offsets;

import org.jspecify.annotations.NullMarked;
