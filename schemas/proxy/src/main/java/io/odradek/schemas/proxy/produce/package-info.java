/** The v2 and v3 produce routes. */
@NullMarked
package io.odradek.schemas.proxy.produce;

import org.jspecify.annotations.NullMarked;
