/** Tests of the anomaly checks on small constructed histories. */
@NullMarked
package io.odradek.it.history;

import org.jspecify.annotations.NullMarked;
