package io.odradek.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.controller.image.PartitionImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.DescribeTopicPartitionsRequest;
import io.odradek.wire.message.DescribeTopicPartitionsRequest.Cursor;
import io.odradek.wire.message.DescribeTopicPartitionsRequest.TopicRequest;
import io.odradek.wire.message.DescribeTopicPartitionsResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class DescribeTopicPartitionsHandlerTest {
    private static PartitionImage[] partitions(int count) {
        PartitionImage[] all = new PartitionImage[count];
        for (int i = 0; i < count; i++) {
            all[i] = TestImages.partition(i, 1, 1);
        }
        return all;
    }

    private final MetadataView view = TestImages.view(TestImages.image(
            List.of(TestImages.broker(1, false, "PLAINTEXT")),
            List.of(
                    TestImages.topic("b", partitions(3)),
                    TestImages.topic("a", partitions(5)),
                    TestImages.topic("c", partitions(1)))));
    private final DescribeTopicPartitionsHandler handler = new DescribeTopicPartitionsHandler(view, 4);

    private DescribeTopicPartitionsResponse send(List<String> topics, int limit, @Nullable Cursor cursor) {
        return HandlerCall.now(
                handler,
                0,
                new DescribeTopicPartitionsRequest(
                        topics.stream().map(TopicRequest::new).toList(), limit, cursor),
                DescribeTopicPartitionsResponse.class);
    }

    private List<String> pages(List<String> topics, int limit) {
        List<String> seen = new ArrayList<>();
        @Nullable Cursor cursor = null;
        do {
            DescribeTopicPartitionsResponse page = send(topics, limit, cursor);
            int count = 0;
            for (var topic : page.topics()) {
                for (var partition : topic.partitions()) {
                    seen.add(topic.name() + "-" + partition.partitionIndex());
                    count++;
                }
            }
            assertTrue(count <= Math.min(limit, 4), "a page of " + count);
            var next = page.nextCursor();
            cursor = next == null ? null : new Cursor(next.topicName(), next.partitionIndex());
        } while (cursor != null);
        return seen;
    }

    @Test
    void pagesOfAnySizeShowEveryPartitionOnceInOrder() {
        List<String> all = List.of("a-0", "a-1", "a-2", "a-3", "a-4", "b-0", "b-1", "b-2", "c-0");
        for (int limit = 1; limit < 10; limit++) {
            assertEquals(all, pages(List.of(), limit), "limit " + limit);
            assertEquals(all.subList(5, 9), pages(List.of("c", "b"), limit), "limit " + limit);
        }
    }

    @Test
    void unknownAndInvalidTopicsGetTheirOwnErrors() {
        DescribeTopicPartitionsResponse response = send(List.of("a b", "nope"), 100, null);
        assertEquals(
                ErrorCode.INVALID_TOPIC_EXCEPTION.code(),
                response.topics().get(0).errorCode());
        assertEquals(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
                response.topics().get(1).errorCode());
        assertNull(response.nextCursor());
    }

    @Test
    void cursorPastTheEndOrOnDeletedTopicResumesAfterIt() {
        DescribeTopicPartitionsResponse response = send(List.of(), 100, new Cursor("aa", 7));
        assertEquals("b", response.topics().getFirst().name());
        assertEquals(0, response.topics().getFirst().partitions().getFirst().partitionIndex());
        assertTrue(send(List.of(), 100, new Cursor("zz", 0)).topics().isEmpty());
        assertEquals(
                ErrorCode.INVALID_REQUEST.code(),
                send(List.of("c"), 100, new Cursor("c", -3)).topics().getFirst().errorCode());
    }
}
