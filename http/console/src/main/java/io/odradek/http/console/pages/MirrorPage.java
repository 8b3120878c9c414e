package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;

import io.odradek.client.ClientLibrary;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedPartition;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The web console's handler that lists the topics of the cluster's mirrors. */
public final class MirrorPage {
    private static final String FAILED = MirrorState.FAILED.name();

    /** The lags are null unless every partition's is known. */
    record Row(
            String mirror,
            String topic,
            String state,
            int partitions,
            @Nullable Long lag,
            @Nullable Long lagMs,
            @Nullable Long recoveryMs,
            String message) {}

    private record Problem(String mirror, String text) {}

    private MirrorPage() {}

    /** Lists the failed topics first. */
    public static Object list(UserContext context, RequestParams params) {
        var request = new DescribeMirrorsRequest("", List.of(), true, false);
        DescribeMirrorsResponse response = context.clientPool()
                .use(kafka -> kafka.send(kafka.bootstrap(), request, 0, DescribeMirrorsResponse.class));
        ClientLibrary.throwIfError(response.errorCode(), response.errorMessage());
        var rows = response.mirrors().stream()
                .flatMap(mirror -> mirror.topics().stream().map(topic -> row(mirror.name(), topic)))
                .sorted(Comparator.comparing(row -> !row.state.equals(FAILED)));
        List<Problem> problems = response.mirrors().stream()
                .flatMap(mirror -> mirror.problems().stream().map(text -> new Problem(mirror.name(), text)))
                .toList();
        return merge(
                ListPage.of(rows, row -> row.mirror + " " + row.topic + " " + row.state, params),
                object("problems", problems, "fenced", response.fencedTopics().size()));
    }

    private static @Nullable Long longest(List<DescribedPartition> partitions, ToLongFunction<DescribedPartition> ms) {
        return partitions.stream().mapToLong(ms).allMatch(one -> one >= 0)
                ? partitions.stream().mapToLong(ms).reduce(0, Math::max)
                : null;
    }

    static Row row(String mirror, DescribedTopic topic) {
        List<DescribedPartition> partitions = topic.partitions();
        List<DescribedPartition> failed =
                partitions.stream().filter(one -> one.state().equals(FAILED)).toList();
        boolean known = !topic.state().equals(MirrorState.STOPPED.name())
                && partitions.stream().allMatch(one -> one.offset() >= 0 && one.sourceOffset() >= 0);
        return new Row(
                mirror,
                topic.name(),
                failed.isEmpty() ? topic.state() : FAILED,
                partitions.size(),
                known
                        ? partitions.stream()
                                .mapToLong(one -> Math.max(0, one.sourceOffset() - one.offset()))
                                .sum()
                        : null,
                longest(partitions, DescribedPartition::lagMs),
                longest(partitions, DescribedPartition::recoveryMs),
                (failed.isEmpty() ? partitions : failed)
                        .stream()
                                .filter(one -> !one.message().isEmpty())
                                .findFirst()
                                .map(one -> "Partition " + one.partition() + ": " + one.message())
                                .orElse(""));
    }
}
