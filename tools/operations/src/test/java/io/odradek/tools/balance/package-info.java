@NullMarked
package io.odradek.tools.balance;

import org.jspecify.annotations.NullMarked;
