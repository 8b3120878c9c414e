@NullMarked
package io.odradek.tools.balance.run;

import org.jspecify.annotations.NullMarked;
