/** Sample code for ArchitectureTest, which expects to find the deliberate rule violations in these packages. */
@NullMarked
package io.odradek.it.arch.sample.iceberg;

import org.jspecify.annotations.NullMarked;
