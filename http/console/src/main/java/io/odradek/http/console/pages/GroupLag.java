package io.odradek.http.console.pages;

import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.OffsetLookup;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.pages.GroupReader.Position;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A group's positions together with the end offsets of their partitions. */
record GroupLag(Map<TopicPartition, Position> positions, Map<TopicPartition, Long> ends) {
    /**
     * @param assigned partitions whose end offsets are needed even if they have no committed offset
     */
    static GroupLag read(UserContext context, GroupType type, String group, Set<TopicPartition> assigned)
            throws ExecutionException, InterruptedException {
        var positions = new GroupReader(context.admin(), UserContext.TIMEOUT_MS).positions(type, group);
        Set<TopicPartition> all = new HashSet<>(assigned);
        all.addAll(positions.keySet());
        Set<String> topics = all.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        return new GroupLag(
                positions,
                context.clientPool()
                        .use(link -> OffsetLookup.ends(
                                link,
                                ClusterLayout.read(link, topics)
                                        .partitions()
                                        .filter(p -> all.contains(p.id()))
                                        .toList())));
    }

    @Nullable
    Long committed(TopicPartition partition) {
        Position position = positions.get(partition);
        return position == null ? null : position.offset();
    }

    /** A share group finishes records out of order, so its lag can be less than the distance to the end offset. */
    @Nullable
    Long of(TopicPartition partition) {
        Position position = positions.get(partition);
        if (position != null && position.shareLag() != null) {
            return position.shareLag();
        }
        Long end = ends.get(partition);
        return position == null || end == null ? null : Math.max(0, end - position.offset());
    }

    /** The sum is marked {@code partial} if the end offset of some partition is unknown. */
    Total json() {
        List<Long> known = positions.keySet().stream()
                .map(this::of)
                .filter(Objects::nonNull)
                .toList();
        List<String> topics = positions.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .sorted()
                .toList();
        return new Total(
                known.isEmpty() ? null : known.stream().mapToLong(lag -> lag).sum(),
                known.size() < positions.size(),
                topics.size(),
                topics.stream().limit(3).toList());
    }

    record Total(@Nullable Long lag, boolean partial, int topicCount, List<String> topics) {}
}
