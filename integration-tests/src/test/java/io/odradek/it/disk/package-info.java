/** Tests that the power-loss disk loses exactly the data that was not fsynced. */
@NullMarked
package io.odradek.it.disk;

import org.jspecify.annotations.NullMarked;
