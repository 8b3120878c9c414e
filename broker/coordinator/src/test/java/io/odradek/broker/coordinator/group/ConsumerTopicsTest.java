package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.common.TopicVisibility;
import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Consumer groups follow changes to the topics they subscribe to, by name and by regular expression. */
final class ConsumerTopicsTest {
    private final TestCoordinator coordinator = new TestCoordinator();
    private final ConsumerClient member = new ConsumerClient(coordinator, "A", "t");

    private void exist(Map<String, Integer> topics) {
        coordinator.metadata(Topics.image(topics));
    }

    private static ConsumerClient byRegex(TestCoordinator coordinator, String regex) {
        ConsumerClient client = new ConsumerClient(coordinator, "R");
        client.self.regex(regex);
        return client;
    }

    @Test
    void topicIsAssignedWhenItAppears() {
        member.heartbeat();
        assertEquals("", member.owned());
        exist(Map.of("t", 2));
        member.heartbeat();
        assertEquals("t-0 t-1", member.owned());
    }

    @Test
    void newPartitionsAreAssigned() {
        exist(Map.of("t", 1));
        member.heartbeat();
        exist(Map.of("t", 3));
        member.heartbeat();
        assertEquals("t-0 t-1 t-2", member.owned());
        assertEquals(3, member.self.epoch());
    }

    @Test
    void deletedTopicIsRevoked() {
        exist(Map.of("t", 2));
        member.heartbeat();
        exist(Map.of());
        member.heartbeat();
        assertEquals("", member.owned());
        member.heartbeat();
        assertEquals("Stable", member.describe().groupState());
        assertEquals(3, member.self.epoch());
    }

    @Test
    void unsubscribedTopicsCauseNoRebalance() {
        exist(Map.of("t", 1));
        member.heartbeat();
        exist(Map.of("t", 1, "u", 9));
        int records = coordinator.log().size();
        member.heartbeat();
        assertEquals(2, member.self.epoch());
        member.heartbeat();
        assertEquals(records, coordinator.log().size());
    }

    @Test
    void changeBeforeAFailoverIsNoticedAfterIt() {
        exist(Map.of("t", 1));
        member.heartbeat();
        exist(Map.of("t", 2));
        coordinator.failOver();
        member.heartbeat();
        assertEquals("t-0 t-1", member.owned());
    }

    @Test
    void expressionMatchesWholeNamesAndFollowsTopics() {
        exist(Map.of("a", 1, "b", 1, "ab", 1));
        ConsumerClient regex = byRegex(coordinator, "[ab]");
        regex.heartbeat();
        assertEquals("a-0 b-0", regex.owned());
        exist(Map.of("b", 1, "ab", 1));
        regex.heartbeat();
        assertEquals("b-0", regex.owned());
        exist(Map.of("b", 2, "ab", 1, "a", 1));
        regex.heartbeat();
        regex.heartbeat();
        assertEquals("a-0 b-0 b-1", regex.owned());
    }

    /** @param allowed null for an authorizer that has not decided */
    private record Visibility(String principal, @Nullable Set<String> allowed) implements TopicVisibility {
        @Override
        public @Nullable List<String> describable(List<String> topics) {
            return allowed == null
                    ? null
                    : topics.stream().filter(allowed::contains).toList();
        }

        @Override
        public Object version() {
            return this;
        }
    }

    private void beat(ConsumerClient client, TopicVisibility as) {
        coordinator.visibility = as;
        client.heartbeat();
        client.heartbeat();
    }

    @Test
    void expressionSkipsTopicsThatTheUserMayNotDescribeAndFollowsItsAcls() {
        exist(Map.of("a", 1, "b", 1));
        ConsumerClient regex = byRegex(coordinator, "[ab]");
        beat(regex, new Visibility("User:anna", null));
        assertEquals("", regex.owned());
        beat(regex, new Visibility("User:anna", Set.of("a")));
        assertEquals("a-0", regex.owned());
        coordinator.failOver();
        beat(regex, new Visibility("User:anna", null));
        assertEquals("a-0", regex.owned());
        beat(regex, new Visibility("User:anna", Set.of("b")));
        assertEquals("b-0", regex.owned());
    }

    @Test
    void theHeartbeatsOfAPrivilegedMemberDoNotWidenAnExpression() {
        exist(Map.of("a", 1, "b", 1));
        var anna = new Visibility("User:anna", Set.of("a"));
        ConsumerClient restricted = byRegex(coordinator, "[ab]");
        beat(restricted, anna);
        ConsumerClient admin = new ConsumerClient(coordinator, "S");
        admin.self.regex("[ab]");
        for (int i = 0; i < 3; i++) {
            beat(admin, TopicVisibility.ALL);
            beat(restricted, anna);
        }
        assertEquals("a-0", restricted.owned() + admin.owned());
        restricted.leave(-1);
        beat(admin, TopicVisibility.ALL);
        assertEquals("a-0 b-0", admin.owned());
    }

    @Test
    void expressionAndNamesAddUp() {
        exist(Map.of("a", 1, "t", 1));
        ConsumerClient both = new ConsumerClient(coordinator, "R", "t");
        both.self.regex("a|t");
        both.heartbeat();
        assertEquals("t-0", both.owned());
        both.heartbeat();
        assertEquals("a-0 t-0", both.owned());
        ConsumerClient next = new ConsumerClient(coordinator, "S", "t");
        next.self.regex("a|t");
        for (int i = 0; i < 3; i++) {
            next.heartbeat();
            both.heartbeat();
        }
        assertEquals(3, both.owned().length());
        assertEquals(3, next.owned().length());
    }

    @Test
    void newExpressionBesideNamesIsResolvedAfterAFailover() {
        exist(Map.of("a", 1, "t", 1));
        ConsumerClient both = new ConsumerClient(coordinator, "R", "t");
        both.self.regex("a");
        both.heartbeat();
        coordinator.failOver();
        both.heartbeat();
        assertEquals("a-0 t-0", both.owned());
    }

    @Test
    void emptyExpressionRemovesTheRegexSubscription() {
        exist(Map.of("a", 1, "t", 1));
        ConsumerClient both = new ConsumerClient(coordinator, "R", "t");
        both.self.regex("a");
        both.heartbeat();
        both.self.regex("");
        both.heartbeat();
        both.heartbeat();
        assertEquals("t-0", both.owned());
        coordinator.failOver();
        both.heartbeat();
        assertEquals("t-0", both.owned());
        assertEquals("", String.valueOf(regexOf(both)));
    }

    private static String regexOf(ConsumerClient client) {
        var regex = client.describe().members().getFirst().subscribedTopicRegex();
        return regex == null ? "" : regex;
    }

    @Test
    void expressionsSurviveAFailover() {
        exist(Map.of("a", 1));
        ConsumerClient regex = byRegex(coordinator, "[ab]");
        regex.heartbeat();
        exist(Map.of("a", 1, "b", 1));
        coordinator.failOver();
        regex.heartbeat();
        assertEquals("a-0 b-0", regex.owned());
        exist(Map.of("a", 1));
        regex.heartbeat();
        assertEquals("a-0", regex.owned());
    }

    @Test
    void internalTopicsMatchOnlyExpressionsWithTheirPrefix() {
        exist(Map.of("a", 1, "__consumer_offsets", 1));
        ConsumerClient all = byRegex(coordinator, ".*");
        all.heartbeat();
        assertEquals("a-0", all.owned());
        all.self.regex("__consumer.*");
        all.heartbeat();
        all.heartbeat();
        assertEquals(Topics.id("__consumer_offsets") + "-0", all.owned());
    }

    @Test
    void invalidExpressionIsRejectedWithTheReason() {
        ConsumerClient wrong = byRegex(coordinator, "a(");
        var response = wrong.send(wrong.self.next());
        assertEquals(ErrorCode.INVALID_REGULAR_EXPRESSION, ErrorCode.forCode(response.errorCode()));
        assertTrue(String.valueOf(response.errorMessage()).contains("missing closing )"));
        member.heartbeat();
        member.self.regex("(?=a)");
        assertEquals(ErrorCode.INVALID_REGULAR_EXPRESSION, member.heartbeatError());
    }

    @Test
    void expressionThatWouldBeHugeIsRefusedBeforeItIsCompiled() {
        for (String bomb : List.of(
                "((a{1000}){1000})",
                "(((a{1,30}){1,30}){1,30})",
                "(".repeat(30_000),
                "(".repeat(200) + "a" + ")".repeat(200),
                "()".repeat(1_000),
                "a?".repeat(5_000),
                "a{500}".repeat(100),
                "a".repeat(3_000))) {
            assertEquals(
                    ErrorCode.INVALID_REGULAR_EXPRESSION,
                    byRegex(coordinator, bomb).heartbeatError(),
                    bomb.substring(0, 10));
        }
        for (String modest : List.of(
                "orders-[a-z]{1,50}(-v[0-9]{1,3})?",
                "a{1000}",
                "some-topic-name|".repeat(300) + "last",
                "[]a{}(]+(x|y)*")) {
            assertEquals(ErrorCode.NONE, byRegex(coordinator, modest).heartbeatError(), modest);
        }
    }

    @Test
    void expressionIsResolvedAgainAfterTheRefreshInterval() {
        exist(Map.of("a", 1));
        ConsumerClient regex = byRegex(coordinator, "a");
        regex.heartbeat();
        for (int i = 0; i < 20; i++) {
            coordinator.advanceMs(40_000);
            regex.heartbeat();
        }
        assertEquals(2, regex.self.epoch());
        assertEquals("a-0", regex.owned());
    }
}
