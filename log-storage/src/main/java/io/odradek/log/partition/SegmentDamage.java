package io.odradek.log.partition;

import java.nio.file.Path;

/**
 * The location of the first corruption in a segment.
 *
 * @param position the position of the first invalid batch
 * @param offset the first unreadable offset
 * @param repairPosition where a repair starts: one batch earlier, because a corrupt length in that batch would
 *     make the next one look invalid
 * @param repairOffset the first offset that a repair needs
 */
public record SegmentDamage(Path file, long position, long offset, long repairPosition, long repairOffset) {
    @Override
    public String toString() {
        return "%s at byte %d (offset %d)".formatted(file, position, offset);
    }
}
