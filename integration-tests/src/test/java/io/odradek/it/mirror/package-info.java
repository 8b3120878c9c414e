/** Moving between clusters by mirroring, and the proof that it went well. */
@NullMarked
package io.odradek.it.mirror;

import org.jspecify.annotations.NullMarked;
