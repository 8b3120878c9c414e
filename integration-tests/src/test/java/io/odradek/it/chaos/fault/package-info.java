/** Tests of fault plans. */
@NullMarked
package io.odradek.it.chaos.fault;

import org.jspecify.annotations.NullMarked;
