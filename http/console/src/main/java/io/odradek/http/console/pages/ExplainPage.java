package io.odradek.http.console.pages;

import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.RequestParams;
import io.odradek.tools.explain.Explainer;
import io.odradek.tools.explain.Explanation;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The web console's handler for the diagnoses of {@code kafka-explain.sh}. Thread-safe: it runs one at a time, because
 * each may describe the whole cluster.
 */
public final class ExplainPage {
    private enum Question {
        CLUSTER,
        TOPIC,
        STOP,
        GROUP,
        ADDRESSES,
        CONFIG
    }

    /** A placeholder in suggested commands: the console's client settings are in no file that the user could pass. */
    private static final String USER_CONFIG_FILE = "client.properties";

    private final Semaphore permit = new Semaphore(1, true);

    public Object handle(UserContext context, RequestParams params) throws InterruptedException {
        if (!permit.tryAcquire(UserContext.TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
            throw ConsoleErrors.busy();
        }
        try {
            return explain(
                            new Explainer(
                                    context.admin(),
                                    context.isSecured() ? USER_CONFIG_FILE : null,
                                    context.clientConfig()),
                            params)
                    .document();
        } finally {
            permit.release();
        }
    }

    private static Explanation explain(Explainer explainer, RequestParams params) {
        return switch (params.choice("about", Question.class)) {
            case CLUSTER -> explainer.cluster();
            case TOPIC ->
                params.has("partition")
                        ? explainer.partition(params.name("topic").strip(), params.index("partition"))
                        : explainer.topic(params.name("topic").strip());
            case STOP -> explainer.stop(nodes(params.text("nodes")));
            case GROUP -> explainer.group(params.name("group"));
            case ADDRESSES -> explainer.addresses();
            case CONFIG ->
                explainer.config(ConfigPages.resource(params), Map.of(params.name("key"), params.text("value")));
        };
    }

    private static Set<Integer> nodes(String text) {
        if (!text.matches("\\d{1,9}([,\\s]+\\d{1,9}){0,99}")) {
            throw ConsoleErrors.invalid("'nodes' must be ids separated by commas, as in 1,2.");
        }
        return Stream.of(text.split("[,\\s]+")).map(Integer::valueOf).collect(Collectors.toCollection(TreeSet::new));
    }
}
