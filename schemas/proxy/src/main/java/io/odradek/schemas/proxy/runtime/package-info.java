/** The proxy's maintenance thread. */
@NullMarked
package io.odradek.schemas.proxy.runtime;

import org.jspecify.annotations.NullMarked;
