package io.odradek.tools.explain.facts;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * What brokers report about their consumers.
 *
 * @param traced the brokers whose fetches are all known, for the whole time since the first sample
 * @param commitAgesMs the time since each offset was last committed, even if it did not change
 */
public record ConsumerActivity(
        Set<Integer> traced,
        Map<Fetcher, Fetches> fetches,
        Map<GroupPartition, Long> commitAgesMs,
        Map<GroupPartition, ShareDelivery> shares) {
    public static final ConsumerActivity NONE = new ConsumerActivity(Set.of(), Map.of(), Map.of(), Map.of());

    public ConsumerActivity {
        traced = Set.copyOf(traced);
        fetches = Map.copyOf(fetches);
        commitAgesMs = Map.copyOf(commitAgesMs);
        shares = Map.copyOf(shares);
    }

    public record GroupPartition(String group, TopicPartition partition) {}

    /** A fetch request names no group, so consumers are matched by client id and host. */
    public record Fetcher(String client, String host, TopicPartition partition) {
        public static Fetcher of(GroupFacts.Member member, TopicPartition partition) {
            return new Fetcher(member.client(), member.host(), partition);
        }
    }

    /**
     * @param position the offset of the latest fetch
     * @param idleMs the time since then
     * @param rereadOffset the latest offset to which the consumer went back; -1 if it never did
     * @param rereads how many times in a row it went back to that offset
     */
    public record Fetches(long position, long idleMs, long rereadOffset, long rereads) {}

    /**
     * The state of a share partition on its leader.
     *
     * @param acknowledged a counter of acknowledged records
     * @param delayed the entries of records that wait for their {@code delivery.time}
     * @param deadLetterFailure why dead-letter records cannot be written; empty if they can
     */
    public record ShareDelivery(
            int broker,
            long acknowledged,
            long locked,
            long maxLocks,
            long delayed,
            boolean delayedLimitReached,
            long pendingDeadLetters,
            String deadLetterTopic,
            String deadLetterFailure) {}
}
