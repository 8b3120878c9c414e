/** Tests of the connection limits. */
@NullMarked
package io.odradek.broker.net.limit;

import org.jspecify.annotations.NullMarked;
