@NullMarked
package io.odradek.log.tail;

import org.jspecify.annotations.NullMarked;
