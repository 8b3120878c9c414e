@NullMarked
package io.odradek.tools.log;

import org.jspecify.annotations.NullMarked;
