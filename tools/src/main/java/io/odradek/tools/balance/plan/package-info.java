/** From a picture of the cluster to the moves that even it out. Pure: the same picture gives the same plan. */
@NullMarked
package io.odradek.tools.balance.plan;

import org.jspecify.annotations.NullMarked;
