/** Tests of the chaos workload's clients and record format. */
@NullMarked
package io.odradek.it.chaos.work;

import org.jspecify.annotations.NullMarked;
