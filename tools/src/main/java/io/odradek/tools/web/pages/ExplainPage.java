package io.odradek.tools.web.pages;

import static java.util.Objects.requireNonNull;

import io.odradek.tools.cli.Json;
import io.odradek.tools.explain.Explainer;
import io.odradek.tools.explain.Explanation;
import io.odradek.tools.web.client.Visit;
import io.odradek.tools.web.http.Params;
import io.odradek.tools.web.http.Refusal;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answers of {@code kafka-explain.sh}. Thread-safe: one at a time, for each may describe the whole cluster. */
public final class ExplainPage {
    private enum About {
        CLUSTER,
        TOPIC,
        STOP,
        GROUP,
        ADDRESSES,
        CONFIG
    }

    /** The console's own settings are in no file that its reader could use. */
    private static final String READERS_FILE = "client.properties";

    private final Semaphore turn = new Semaphore(1, true);

    public Object answer(Visit visit, Params params) throws InterruptedException {
        if (!turn.tryAcquire(Visit.TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
            throw Refusal.busy();
        }
        try {
            return requireNonNull(Json.parse(
                    ask(new Explainer(visit.admin(), visit.isSecured() ? READERS_FILE : null), params)
                            .json()));
        } finally {
            turn.release();
        }
    }

    private static Explanation ask(Explainer explainer, Params params) {
        return switch (params.choice("about", About.class)) {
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
            throw Refusal.invalid("'nodes' must be ids separated by commas, as in 1,2.");
        }
        return Stream.of(text.split("[,\\s]+")).map(Integer::valueOf).collect(Collectors.toCollection(TreeSet::new));
    }
}
