package io.odradek.broker.share;

/**
 * Creates the topics that share groups need. Thread-safe; both methods return immediately and may be called repeatedly.
 */
public interface ShareTopicCreation {
    /** {@code __share_group_state}. */
    void createStateTopic();

    void createDeadLetterTopic(String name);
}
