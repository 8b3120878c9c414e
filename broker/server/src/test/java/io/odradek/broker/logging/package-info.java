@NullMarked
package io.odradek.broker.logging;

import org.jspecify.annotations.NullMarked;
