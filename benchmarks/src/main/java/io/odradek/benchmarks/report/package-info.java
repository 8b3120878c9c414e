/** Collects measurements and writes them as tables, raw samples and charts. */
@NullMarked
package io.odradek.benchmarks.report;

import org.jspecify.annotations.NullMarked;
