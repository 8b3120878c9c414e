package io.odradek.it.released;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether what is offered satisfies a promise. Additions are always compatible, and removals never are. */
enum Rule {
    /** Every promised word must still be present. */
    WORDS {
        @Override
        String lost(String promised, String offered) {
            return words(promised)
                    .filter(word -> words(offered).noneMatch(word::equals))
                    .collect(Collectors.joining(" "));
        }

        @Override
        String both(String promised, String offered) {
            return Stream.concat(words(promised), words(offered))
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(" "));
        }
    },

    /** A range such as {@code 2-5} is satisfied by any range that covers it. */
    RANGE {
        @Override
        String lost(String promised, String offered) {
            List<Integer> old = ends(promised);
            List<Integer> now = ends(offered);
            boolean covered = now.getFirst() <= old.getFirst() && now.getLast() >= old.getLast();
            return covered ? "" : promised;
        }
    },

    /**
     * For a {@link CommandAnswer}: the exit status must be the same, and each line's labels must keep their positions;
     * new labels may follow them.
     */
    ANSWER {
        @Override
        String lost(String promised, String offered) {
            List<String> old = Arrays.asList(promised.split(CommandAnswer.LINE, -1));
            List<String> now = Arrays.asList(offered.split(CommandAnswer.LINE, -1));
            if (!old.getFirst().equals(now.getFirst())) {
                return "exit status " + old.getFirst();
            }
            return old.stream()
                    .filter(line -> now.stream().noneMatch(n -> begins(n, line)))
                    .collect(Collectors.joining(CommandAnswer.LINE));
        }

        private boolean begins(String now, String old) {
            return old.startsWith(CommandAnswer.JSON)
                    ? WORDS.lost(old, now).isEmpty()
                    : (now + " ").startsWith(old + " ");
        }
    };

    /** Returns the part of the promise that is no longer offered, or an empty string if it is kept. */
    abstract String lost(String promised, String offered);

    /** Merges the promise with what is offered now. */
    String both(String promised, String offered) {
        return offered;
    }

    private static Stream<String> words(String text) {
        return Arrays.stream(text.split(" ", -1)).filter(word -> !word.isEmpty());
    }

    private static List<Integer> ends(String range) {
        return Arrays.stream(range.split("-", -1)).map(Integer::valueOf).toList();
    }
}
