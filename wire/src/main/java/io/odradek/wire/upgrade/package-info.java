/**
 * The forms in which 0.5.0 and earlier store and exchange metadata. They are translated where records are read and written, so that no other code
 * knows them.
 */
@NullMarked
package io.odradek.wire.upgrade;

import org.jspecify.annotations.NullMarked;
