/**
 * Checks the current version against what earlier releases promised: commands, configuration keys, output, stored data,
 * and clusters that mix both versions. The recorded promises are in {@code released/}.
 */
@NullMarked
package io.odradek.it.released;

import org.jspecify.annotations.NullMarked;
