@NullMarked
package io.odradek.tools.roll;

import org.jspecify.annotations.NullMarked;
