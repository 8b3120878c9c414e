package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader epoch cache: the start offset of each leader epoch (KIP-101, KIP-279). Epochs and offsets increase along
 * the list. Pure; confined to its log.
 */
final class EpochHistory {

    record Entry(int epoch, long startOffset) {}

    /** The first and last offset of the batches found for an epoch. */
    record Span(int epoch, long first, long last) {
        boolean allows(Entry entry) {
            if (epoch == entry.epoch) {
                return first >= entry.startOffset;
            }
            return epoch < entry.epoch ? last < entry.startOffset : first > entry.startOffset;
        }
    }

    private final List<Entry> entries = new ArrayList<>(0);
    private long version;
    private long savedVersion;
    private long verifiableFrom;
    private @Nullable EpochHistory cachedCopy;

    /** Increases with every change. */
    long version() {
        return version;
    }

    /** Whether the checkpoint file has every change. */
    boolean isSaved() {
        return version == savedVersion;
    }

    void markSaved(long savedAsOf) {
        savedVersion = savedAsOf;
    }

    List<Entry> entries() {
        return List.copyOf(entries);
    }

    int latest() {
        return entries.isEmpty() ? BatchFormat.NO_LEADER_EPOCH : entries.getLast().epoch;
    }

    /** Whether a batch of this epoch may follow what the log holds below {@code offset}. */
    boolean mayFollow(int epoch, long offset) {
        for (int i = entries.size() - 1; i >= 0 && entries.get(i).epoch > epoch; i--) {
            if (entries.get(i).startOffset < offset) {
                return false;
            }
        }
        return true;
    }

    /**
     * Records that {@code epoch} starts at {@code startOffset}, unless it is known to start earlier. Epochs recorded at
     * or after this offset turned out to have no batch there, and are removed.
     */
    void assign(int epoch, long startOffset) {
        int last = entries.size() - 1;
        if (epoch < 0
                || (last >= 0 && entries.get(last).epoch == epoch && entries.get(last).startOffset <= startOffset)) {
            return;
        }
        while (last >= 0 && (entries.get(last).startOffset >= startOffset || entries.get(last).epoch > epoch)) {
            entries.remove(last--);
            version++;
        }
        if (last < 0 || entries.get(last).epoch != epoch) {
            entries.add(new Entry(epoch, startOffset));
            version++;
        }
    }

    /**
     * Restores the checkpointed entries that the batches no longer show, because compaction removed all of an epoch's
     * batches or its first ones. An entry that a batch contradicts was truncated after the checkpoint, and is not
     * restored.
     *
     * @param found every epoch for which batches were found, in order
     */
    void restore(List<Entry> saved, List<Span> found, long logEnd) {
        for (Entry entry : saved) {
            if (entry.startOffset < logEnd && found.stream().allMatch(s -> s.allows(entry))) {
                int at = 0;
                while (at < entries.size() && entries.get(at).epoch < entry.epoch) {
                    at++;
                }
                if (at < entries.size() && entries.get(at).epoch == entry.epoch) {
                    if (entries.get(at).startOffset <= entry.startOffset) {
                        continue;
                    }
                    entries.remove(at);
                }
                entries.add(at, entry);
                version++;
            }
        }
    }

    EpochEnd endOf(int requested, long logEndOffset) {
        if (requested < 0 || entries.isEmpty() || requested > latest()) {
            return EpochEnd.UNKNOWN;
        }
        if (requested == latest()) {
            return new EpochEnd(requested, logEndOffset);
        }
        int higher = entries.size() - 1;
        while (higher > 0 && entries.get(higher - 1).epoch > requested) {
            higher--;
        }
        // For an epoch below the first known one, return the start of that first epoch.
        int epoch = higher == 0 ? requested : entries.get(higher - 1).epoch;
        return new EpochEnd(epoch, entries.get(higher).startOffset);
    }

    /** Returns a snapshot that later changes do not affect. */
    EpochHistory copy() {
        EpochHistory copy = cachedCopy;
        if (copy == null || copy.version != version) {
            copy = new EpochHistory();
            copy.entries.addAll(entries);
            copy.version = version;
            copy.verifiableFrom = verifiableFrom;
            cachedCopy = copy;
        }
        return copy;
    }

    void dropCachedCopy() {
        cachedCopy = null;
    }

    /** Below this offset Apache Kafka wrote the log, and its epochs need not match the batches. */
    long verifiableFrom() {
        return verifiableFrom;
    }

    void verifiableFrom(long offset) {
        verifiableFrom = offset;
    }

    /** Whether a batch header is corrupt: its checksum does not cover the epoch. */
    boolean contradicts(long offset, int epoch) {
        int known = epochAt(offset);
        return offset >= verifiableFrom && known >= 0 && epoch != BatchFormat.NO_LEADER_EPOCH && epoch != known;
    }

    /** The epoch of the batch at {@code offset}, or -1. */
    int epochAt(long offset) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i).startOffset <= offset) {
                return entries.get(i).epoch;
            }
        }
        return BatchFormat.NO_LEADER_EPOCH;
    }

    /** Removes the epochs that start at or after the new log end offset. */
    void truncateTo(long endOffset) {
        while (!entries.isEmpty() && entries.getLast().startOffset >= endOffset) {
            entries.removeLast();
            version++;
        }
    }

    /** Like {@link #truncateTo}, but keeps an epoch that starts exactly at {@code endOffset} and has no records yet. */
    void clampTo(long endOffset) {
        truncateTo(endOffset + 1);
    }

    /** Removes what lies below the new log start offset. */
    void startAt(long startOffset) {
        int covering = -1;
        while (covering + 1 < entries.size() && entries.get(covering + 1).startOffset <= startOffset) {
            covering++;
        }
        if (covering >= 0 && entries.get(covering).startOffset < startOffset) {
            entries.set(covering, new Entry(entries.get(covering).epoch, startOffset));
            entries.subList(0, covering).clear();
            version++;
        }
    }

    /** For a log without batches. If the checkpoint predates their deletion, they may have had epochs that it lacks. */
    void forgetUnlessSavedAt(long endOffset) {
        if (!entries.isEmpty() && entries.getLast().startOffset < endOffset) {
            clear();
        }
    }

    void clear() {
        if (!entries.isEmpty()) {
            entries.clear();
            version++;
        }
    }
}
