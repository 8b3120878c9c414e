@NullMarked
package io.odradek.broker.metrics;

import org.jspecify.annotations.NullMarked;
