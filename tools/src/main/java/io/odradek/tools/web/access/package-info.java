/** Signing in. The cluster checks passwords and rights; here are sessions and the limit on guesses. */
@NullMarked
package io.odradek.tools.web.access;

import org.jspecify.annotations.NullMarked;
