/** JMH microbenchmarks of the hot paths. The parent package has the end-to-end benchmarks. */
@NullMarked
package io.odradek.benchmarks.micro;

import org.jspecify.annotations.NullMarked;
