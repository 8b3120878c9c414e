package io.odradek.broker.net;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a client may do with topics that only the handler finds to be concerned. Thread-safe. */
public interface TopicPermissions {
    /** Where there are no ACLs, or none counts. */
    TopicPermissions ALL = new TopicPermissions() {
        @Override
        public boolean mayRead(String topic) {
            return true;
        }

        @Override
        public boolean mayCreate(String topic) {
            return true;
        }
    };

    boolean mayRead(String topic);

    boolean mayCreate(String topic);

    /** Runs {@code callback}, now or later and on any thread, once {@link #mayCreate} is decided for {@code topics}. */
    default void decideCreation(List<String> topics, Runnable callback) {
        callback.run();
    }

    /** Those of {@code topics} that the client may describe; null while an authorizer plug-in has yet to decide. */
    default @Nullable List<String> describable(List<String> topics) {
        return topics;
    }

    /** Compared by identity: another object whenever {@link #describable} may return something else. */
    default Object version() {
        return ALL;
    }
}
