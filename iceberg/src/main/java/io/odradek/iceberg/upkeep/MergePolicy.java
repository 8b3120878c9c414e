package io.odradek.iceberg.upkeep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the files of one partition of a table to merge. A merge at least doubles the size of each file in it, so a row is
 * rewritten a logarithmic number of times. Pure.
 *
 * @param fileBytes the size up to which files are merged
 */
record MergePolicy(long fileBytes) {
    static final int FAN_IN = 8;

    /** A partition without a new file in this many commits, such as an hour that is over, is merged as far as possible. */
    static final int COLD_COMMITS = 50;

    /** Each costs a request, and the merge's table waits for it. */
    private static final int FILES_MAX = 100;

    private static final double DELETED_SHARE_MAX = 0.3;

    /** @param age the number of commits since it was added */
    record Candidate<T>(T file, long bytes, long rows, long deletedRows, long age) {
        long liveBytes() {
            return (long) (bytes * Math.max(0, 1 - (double) deletedRows / Math.max(1, rows)));
        }

        boolean isSparse() {
            return deletedRows > rows * DELETED_SHARE_MAX;
        }
    }

    boolean concerns(Candidate<?> file) {
        return file.bytes < fileBytes / 2 || (file.isSparse() && file.liveBytes() <= fileBytes);
    }

    /** Empty if no merge is worth its cost. */
    <T> List<Candidate<T>> choose(List<Candidate<T>> files) {
        List<Candidate<T>> sparse = fitting(files.stream().filter(Candidate::isSparse));
        List<Candidate<T>> group = fitting(files.stream());
        boolean isCold = files.stream().allMatch(file -> file.age >= COLD_COMMITS);
        boolean isFull = group.size() < files.size();
        while (group.size() >= 2 && 2 * group.getLast().liveBytes() > total(group) && !(isCold && group.size() > 2)) {
            group = group.subList(0, group.size() - 1);
            isFull = false;
        }
        return group.size() >= (isCold || isFull ? 2 : FAN_IN) ? group : sparse;
    }

    /** The smallest ones that fit into a file. */
    private <T> List<Candidate<T>> fitting(Stream<Candidate<T>> files) {
        List<Candidate<T>> group = new ArrayList<>();
        long bytes = 0;
        for (Candidate<T> file : files.sorted(Comparator.comparingLong(Candidate::liveBytes))
                .limit(FILES_MAX)
                .toList()) {
            bytes += file.liveBytes();
            if (bytes > fileBytes) {
                break;
            }
            group.add(file);
        }
        return group;
    }

    static <T> long total(List<Candidate<T>> files) {
        return files.stream().mapToLong(Candidate::liveBytes).sum();
    }
}
