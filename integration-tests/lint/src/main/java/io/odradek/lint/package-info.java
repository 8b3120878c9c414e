/** The static checks of all Java sources. They run in one JVM, apart from the build, so that no test waits for them. */
@NullMarked
package io.odradek.lint;

import org.jspecify.annotations.NullMarked;
