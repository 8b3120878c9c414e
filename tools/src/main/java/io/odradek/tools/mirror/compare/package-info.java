/**
 * Whether one log is a copy of another, whatever their offsets. Pure: {@code RecordDigests} of both sides go in, {@code RecordAlignment}
 * pairs them, {@code PartitionComparison} accounts for every record without a partner, {@code OffsetTranslator} translates offsets.
 */
@NullMarked
package io.odradek.tools.mirror.compare;

import org.jspecify.annotations.NullMarked;
