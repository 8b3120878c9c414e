package io.odradek.broker.rights;

import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.TopicRights;
import io.odradek.wire.api.ApiKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's rights on topics that its request does not name. A consumer group keeps one beyond the request.
 *
 * @param auditOnly whether a denial is only logged
 */
record AuditedTopicRights(RequestContext context, ApiKey key, Decisions decisions, Audit audit, boolean auditOnly)
        implements TopicRights {
    @Override
    public boolean mayRead(String topic) {
        return has(Operation.READ.topic(topic));
    }

    @Override
    public boolean mayCreate(String topic) {
        return has(toCreate(topic));
    }

    private static Right toCreate(String topic) {
        return Operation.CREATE.topic(topic).or(Operation.CREATE.cluster());
    }

    private boolean has(Right right) {
        boolean granted = decisions.decided().has(right);
        if (!granted) {
            audit.refused(context, key, List.of(right));
        }
        return granted || auditOnly;
    }

    @Override
    public void decideCreation(List<String> topics, Runnable then) {
        decisions.evaluate(
                rights -> topics.stream()
                        .filter(topic -> rights.has(toCreate(topic)))
                        .toList(),
                _ -> then.run());
    }

    @Override
    public @Nullable List<String> describable(List<String> topics) {
        return auditOnly ? topics : decisions.describable(topics);
    }

    @Override
    public Object version() {
        return decisions.version();
    }
}
