@NullMarked
package io.odradek.tools.balance.plan;

import org.jspecify.annotations.NullMarked;
