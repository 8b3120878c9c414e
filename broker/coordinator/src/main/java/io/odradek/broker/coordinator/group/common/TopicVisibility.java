package io.odradek.broker.coordinator.group.common;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which topics the sender of a request may describe, and so may be assigned through a regex subscription. Never blocks. */
public interface TopicVisibility {
    /** Without an authorizer, and for a super user. */
    TopicVisibility ALL = new TopicVisibility() {
        @Override
        public String principal() {
            return "";
        }

        @Override
        public List<String> describable(List<String> topics) {
            return topics;
        }

        @Override
        public Object version() {
            return this;
        }
    };

    String principal();

    /** Those of {@code topics} that it may describe, in order; null while the authorizer has yet to decide. */
    @Nullable
    List<String> describable(List<String> topics);

    /** Compared by identity: another object whenever {@link #describable} may return something else. */
    Object version();
}
