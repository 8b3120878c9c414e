package io.odradek.tools.web.pages;

import static io.odradek.tools.cli.Json.object;

import io.odradek.tools.web.client.Layout;
import io.odradek.tools.web.client.Offsets;
import io.odradek.tools.web.client.Sample;
import io.odradek.tools.web.client.Visit;
import io.odradek.tools.web.http.Listing;
import io.odradek.tools.web.http.Params;
import io.odradek.tools.web.http.Refusal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewTopic;

/** Topics and their partitions. */
public final class TopicPages {
    private static final int LOOKS = 100;
    private static final long LOOK_PAUSE_MS = 50;

    private TopicPages() {}

    public static Object list(Visit visit, Params params) {
        Layout layout = visit.survey().layout();
        Sample sample = visit.survey().sample();
        var order = params.has("sort") ? params.choice("sort", TopicRow.Order.class) : TopicRow.Order.NAME;
        boolean internal = params.flag("internal");
        boolean unhealthy = params.flag("unhealthy");
        var rows = layout.topics().values().stream()
                .filter(t -> unhealthy
                        ? t.partitions().stream().anyMatch(p -> p.isOffline() || p.isUnderReplicated())
                        : internal || !t.internal())
                .map(t -> new TopicRow(t, sample))
                .sorted(order.comparator());
        var json = Listing.of(rows, row -> row.topic().name(), params).json(TopicRow::json);
        json.put("sampledAt", sample.atMs());
        return json;
    }

    public static Object partitions(Visit visit, Params params) {
        return visit.links().use(link -> {
            Layout.Topic topic = Layout.topic(link, params.name("topic"));
            var listing = Listing.of(topic.partitions().stream(), p -> p.id().toString(), params);
            var starts = Offsets.starts(link, listing.rows());
            var ends = Offsets.ends(link, listing.rows());
            Sample sample = visit.survey().sample();
            var json = listing.json(p -> object(
                    "partition",
                    p.id().partition(),
                    "leader",
                    p.isOffline() ? null : p.requireLeader().id(),
                    "replicas",
                    p.replicas(),
                    "isr",
                    p.isr(),
                    "start",
                    starts.get(p.id()),
                    "end",
                    ends.get(p.id()),
                    "load",
                    sample.of(List.of(p)).json()));
            json.putAll(
                    object("topic", new TopicRow(topic, sample).json(), "id", topic.id(), "sampledAt", sample.atMs()));
            return json;
        });
    }

    public static Object create(Visit visit, Params params) throws ExecutionException, InterruptedException {
        String name = params.name("topic").strip();
        Optional<Integer> partitions = params.has("partitions")
                ? Optional.of((int) params.number("partitions", 1, Integer.MAX_VALUE))
                : Optional.empty();
        Optional<Short> replicas = params.has("replicas")
                ? Optional.of((short) params.number("replicas", 1, Short.MAX_VALUE))
                : Optional.empty();
        Map<String, String> configs = new HashMap<>();
        params.pairs("configs").forEach(pair -> configs.put(pair.getKey(), pair.getValue()));
        visit.admin()
                .createTopics(List.of(new NewTopic(name, partitions, replicas).configs(configs)))
                .all()
                .get();
        return settled(visit, name, true);
    }

    public static Object delete(Visit visit, Params params) throws ExecutionException, InterruptedException {
        String name = params.name("topic");
        if (!params.text("confirm").equals(name)) {
            throw Refusal.invalid("That is not the topic's name: type '%s' to delete it.".formatted(name));
        }
        visit.admin().deleteTopics(List.of(name)).all().get();
        return settled(visit, name, false);
    }

    /** Another broker may have made the change: the next page is to find it at this one, too. */
    private static Object settled(Visit visit, String name, boolean exists) throws InterruptedException {
        for (int i = 0;
                i < LOOKS
                        && visit.links()
                                        .use(link -> Layout.read(link, List.of(name)))
                                        .topics()
                                        .containsKey(name)
                                != exists;
                i++) {
            Thread.sleep(LOOK_PAUSE_MS);
        }
        visit.survey().forgetLayout();
        return object("topic", name);
    }
}
