package io.odradek.broker.queue;

/** Has the topics created that queues need. Thread-safe; both return at once, and may be called again and again. */
public interface ShareTopicCreation {
    /** {@code __share_group_state}. */
    void createStateTopic();

    void createDeadLetterTopic(String name);
}
