/** Rules about racks that nodes and tools must apply alike. */
@NullMarked
package io.odradek.common.rack;

import org.jspecify.annotations.NullMarked;
