package io.odradek.it.history;

import java.util.List;

/**
 * A violation of a guarantee, found in a client history.
 *
 * @param description a description, without the records
 * @param records the offending records
 */
public record Anomaly(Kind kind, Partition partition, String description, List<Observation> records) {
    /** The kinds of anomaly. */
    public enum Kind {
        LOST_WRITE("lost write"),
        UNSEEN("unseen"),
        DUPLICATE("duplicate"),
        REORDERED("reordered"),
        INCONSISTENT_OFFSETS("inconsistent offsets"),
        POLL_SKIP("poll skip"),
        NON_MONOTONIC_POLL("non-monotonic poll"),
        NON_MONOTONIC_SEND("non-monotonic send"),
        ABORTED_READ("aborted read"),
        PRECOMMITTED_READ("precommitted read"),
        TORN_TRANSACTION("torn transaction"),
        WRONG_COPY("wrong copy"),
        PHANTOM("phantom"),
        GROUP_SKIP("group skip"),
        LOST_COMMIT("lost commit");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    public Anomaly {
        records = List.copyOf(records);
    }
}
