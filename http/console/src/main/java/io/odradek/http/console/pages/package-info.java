/**
 * The handlers of the web console's JSON API: each takes request parameters and returns a value to serialize as JSON.
 * {@link AclPages} is typical.
 */
@NullMarked
package io.odradek.http.console.pages;

import org.jspecify.annotations.NullMarked;
