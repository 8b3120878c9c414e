/**
 * A Log4j plugin through which nodes and commands read a user-supplied log configuration. It is loaded only when there
 * is one. Depends on no command. Begin with {@link BroughtConfiguration}.
 */
@NullMarked
package io.odradek.tools.log4j;

import org.jspecify.annotations.NullMarked;
