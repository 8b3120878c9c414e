/**
 * Whether one log is a copy of another, whatever their offsets. Pure: {@code Marks} of both sides go in, {@code Alignment}
 * pairs them, {@code Comparison} accounts for every record without a partner, {@code Positions} translates offsets.
 */
@NullMarked
package io.odradek.tools.mirror.compare;

import org.jspecify.annotations.NullMarked;
