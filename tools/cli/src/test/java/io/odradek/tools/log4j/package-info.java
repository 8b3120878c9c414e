@NullMarked
package io.odradek.tools.log4j;

import org.jspecify.annotations.NullMarked;
