package io.odradek.log.remote;

import java.util.function.IntPredicate;

/** Binary search by index. */
final class Search {
    private Search() {}

    /** The first index below {@code count} from which {@code test} holds; {@code count} if it never does. */
    static int first(int count, IntPredicate test) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (test.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
