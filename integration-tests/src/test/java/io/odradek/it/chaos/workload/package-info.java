/** Tests of the chaos workload's clients and record format. */
@NullMarked
package io.odradek.it.chaos.workload;

import org.jspecify.annotations.NullMarked;
