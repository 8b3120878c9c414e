/** The version and commit that nodes and commands report. */
@NullMarked
package io.odradek.common.version;

import org.jspecify.annotations.NullMarked;
