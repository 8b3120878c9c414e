/**
 * Sign-in for the web console. The cluster checks passwords and permissions; this package holds the sessions and the
 * rate limit on failed logins.
 */
@NullMarked
package io.odradek.tools.web.access;

import org.jspecify.annotations.NullMarked;
