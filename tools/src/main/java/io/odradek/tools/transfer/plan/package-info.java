/** From all nodes' inventories to one cluster. Pure: whoever has the same inventories arrives at the same plan. */
@NullMarked
package io.odradek.tools.transfer.plan;

import org.jspecify.annotations.NullMarked;
