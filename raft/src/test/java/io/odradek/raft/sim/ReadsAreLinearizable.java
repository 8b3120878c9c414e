package io.odradek.raft.sim;

/** Checks that a read sees everything that any node had applied before the read started. */
final class ReadsAreLinearizable implements Checker {

    private long appliedAnywhere;
    private long served;

    @Override
    public void applied(int id, long index, int term, long historyHash) {
        appliedAnywhere = Math.max(appliedAnywhere, index);
    }

    /** The index that a read starting now must see. */
    long floor() {
        return appliedAnywhere;
    }

    void served(int id, long floor, long appliedIndex) {
        served++;
        if (appliedIndex < floor) {
            throw new Violation("node %d served a read at %d, though %d had been applied before it began"
                    .formatted(id, appliedIndex, floor));
        }
    }

    long count() {
        return served;
    }
}
