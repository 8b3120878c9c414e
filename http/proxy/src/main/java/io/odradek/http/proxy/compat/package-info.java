/** What only the clients of earlier releases of the proxy need. */
@NullMarked
package io.odradek.http.proxy.compat;

import org.jspecify.annotations.NullMarked;
