/** Tests of the HTTP endpoints from a client's point of view. */
@NullMarked
package io.odradek.broker.http;

import org.jspecify.annotations.NullMarked;
