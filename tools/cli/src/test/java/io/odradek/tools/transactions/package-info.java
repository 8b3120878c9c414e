/** Tests of {@code io.odradek.tools.transactions}. */
@NullMarked
package io.odradek.tools.transactions;

import org.jspecify.annotations.NullMarked;
