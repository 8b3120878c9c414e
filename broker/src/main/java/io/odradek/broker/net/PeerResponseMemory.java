package io.odradek.broker.net;

/**
 * What other brokers' answers may take of the memory outside the heap while they arrive.
 * Thread-safe: holds nothing that changes but the budget.
 *
 * <p>How large one may be is no setting: a follower has to take whatever batch its leader took,
 * under the leader's settings. So one has half of the memory, as one request has at the leader, and
 * large ones wait for each other. Who arrives needs nobody but the leader that sends it, and is
 * dropped when that falls silent.
 *
 * @param maxResponseBytes the largest answer
 * @param large charged for those above {@link RequestMemory#SMALL}
 */
record PeerResponseMemory(int maxResponseBytes, MemoryBudget large) {
    static final String RESPONSE_LIMIT = "half of the memory outside the heap, which -Xmx in KAFKA_HEAP_OPTS raises";

    static PeerResponseMemory of(long directBytes) {
        return new PeerResponseMemory(
                (int) Math.min(directBytes / 2, Integer.MAX_VALUE - FrameAssembler.LENGTH_BYTES),
                new MemoryBudget(directBytes / 4));
    }
}
