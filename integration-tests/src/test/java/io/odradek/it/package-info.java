/** Tests against whole clusters. Each class starts its own node processes and stops them afterwards. */
@NullMarked
package io.odradek.it;

import org.jspecify.annotations.NullMarked;
