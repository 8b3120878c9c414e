@NullMarked
package io.odradek.broker.sasl;

import org.jspecify.annotations.NullMarked;
