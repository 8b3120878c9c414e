/** Real clients that write or read fixed records with one group of settings at a time. */
@NullMarked
package io.odradek.benchmarks.settings;

import org.jspecify.annotations.NullMarked;
