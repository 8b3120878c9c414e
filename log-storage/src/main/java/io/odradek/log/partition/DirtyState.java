package io.odradek.log.partition;

import io.odradek.log.segment.Segment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The parts of a log, other than the active segment, that are not durable yet. Confined to its log. */
final class DirtyState {

    /** Sealed since the last flush: data and indexes must be synced. */
    final List<Segment> sealed = new ArrayList<>(0);

    /** Directories with entries that are not fsynced yet. */
    final Set<Path> directories = new SmallSet<>();
}
