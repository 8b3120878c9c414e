/** Tests of the share group API handlers. */
@NullMarked
package io.odradek.broker.api.share;

import org.jspecify.annotations.NullMarked;
