/** Tests migration between clusters by mirroring, and its verification. */
@NullMarked
package io.odradek.it.mirror;

import org.jspecify.annotations.NullMarked;
