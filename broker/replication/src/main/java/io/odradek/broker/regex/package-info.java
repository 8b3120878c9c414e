/**
 * Compiles the regular expressions that clients and administrators send, at a bounded cost.
 *
 * <p>Regex subscriptions use RE2, match whole topic names, and are bounded in size. They match internal topics only if
 * they begin with {@code __}. Callers use only {@link BoundedRegex}.
 */
@NullMarked
package io.odradek.broker.regex;

import org.jspecify.annotations.NullMarked;
