package io.odradek.broker.authorizer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.message.ShareFetchRequest;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ShareSessionTopicsTest {
    @Test
    void asManySessionsAsConfiguredContinue() {
        int members = 30_000;
        var sessions = new ShareSessionTopics(members);
        for (int epoch = 0; epoch < 2; epoch++) {
            for (int member = 0; member < members; member++) {
                assertTrue(sessions.track(fetch(member, epoch, 1), ClusterImage.EMPTY));
            }
        }
    }

    @Test
    void aSessionThatWasEvictedOrHasTooManyUnknownTopicsMustBeReopened() {
        var sessions = new ShareSessionTopics(1);
        for (int member = 0; member < 100; member++) {
            assertTrue(sessions.track(fetch(member, 0, 1), ClusterImage.EMPTY));
        }
        assertFalse(sessions.track(fetch(0, 1, 0), ClusterImage.EMPTY));

        assertTrue(sessions.track(fetch(99, 1, 160), ClusterImage.EMPTY));
        assertFalse(sessions.track(fetch(99, 2, 0), ClusterImage.EMPTY));
    }

    private static ShareFetchRequest fetch(int member, int epoch, int topics) {
        return ShareFetchRequest.builder()
                .groupId("g")
                .memberId("m" + member)
                .shareSessionEpoch(epoch)
                .topics(IntStream.range(0, topics)
                        .mapToObj(i -> new ShareFetchRequest.FetchTopic(new UUID(1, i), List.of()))
                        .toList())
                .build();
    }
}
