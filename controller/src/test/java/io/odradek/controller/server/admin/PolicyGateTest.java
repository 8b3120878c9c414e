package io.odradek.controller.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.odradek.controller.image.Uuids;
import io.odradek.controller.runtime.CommandResult;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.controller.runtime.ManualShard;
import io.odradek.controller.runtime.ScriptedRaft;
import io.odradek.controller.server.admin.ForwardedRequestHandler.Call;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.PolicyVerdicts;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.plugin.Plugins;
import io.odradek.wire.plugin.PolicyPlugin;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PolicyGateTest {
    private static final int REQUESTS = 2_560;

    private final ManualShard shard = new ManualShard();
    private final ControllerLoop loop =
            new ControllerLoop(shard, ControllerSettings.of("cluster", Map.of()), new SplittableRandom(1));
    private final List<CompletableFuture<List<Optional<String>>>> calls = new ArrayList<>();
    private final Set<Integer> allowed = new HashSet<>();
    private final PolicyGate gate = new PolicyGate(shard, loop, new Plugins() {
        @Override
        public Optional<PolicyPlugin<PolicyPlugin.NewTopic>> createTopicPolicy() {
            return Optional.of(_ -> {
                calls.add(new CompletableFuture<>());
                return calls.getLast();
            });
        }
    });

    @Test
    void aSlowPolicyIsAskedOncePerRequestHoweverManyAreResent() {
        var raft = new ScriptedRaft(loop);
        loop.attach(raft);
        raft.gain(1);
        raft.commitAll();

        for (int round = 0; round < 10; round++) {
            sendUnanswered();
            sendUnanswered();
            calls.forEach(call -> call.complete(List.of(Optional.empty())));
            shard.run();
        }

        assertEquals(REQUESTS, allowed.size());
        assertEquals(REQUESTS, calls.size());
    }

    @Test
    void anItemThatChangesAfterEveryVerdictIsRejectedInTheEnd() {
        var raft = new ScriptedRaft(loop);
        loop.attach(raft);
        raft.gain(1);
        raft.commitAll();
        List<CommandResult<Boolean>> results = new ArrayList<>();

        gate.<Boolean>check(
                ForwardRequest.getDefaultInstance(),
                verdicts -> new Call<>(
                        (_, _, _) -> Decision.reply(isAllowed(verdicts, "t" + calls.size())),
                        _ -> CreateTopicsResponse.builder().build()),
                call -> loop.submit(call.command(), results::add),
                _ -> {});
        for (int round = 0; round < 40; round++) {
            shard.run();
            calls.getLast().complete(List.of(Optional.empty()));
        }

        assertEquals(List.of(new CommandResult.Done<>(false)), results);
        assertEquals(4, calls.size());
    }

    private void sendUnanswered() {
        IntStream.range(0, REQUESTS)
                .filter(id -> !allowed.contains(id))
                .forEach(id -> gate.check(
                        ForwardRequest.newBuilder()
                                .setRequestId(Uuids.toProto(new UUID(1, id)))
                                .build(),
                        verdicts -> new Call<>(
                                (_, _, _) -> Decision.reply(isAllowed(verdicts, "t")),
                                _ -> CreateTopicsResponse.builder().build()),
                        _ -> allowed.add(id),
                        result -> assertInstanceOf(CommandResult.Busy.class, result)));
        shard.run();
    }

    private static boolean isAllowed(PolicyVerdicts verdicts, String topic) {
        try {
            verdicts.check(new PolicyPlugin.NewTopic(topic, 1, (short) 1, null, Map.of()));
            return true;
        } catch (ItemRejectedException _) {
            return false;
        }
    }
}
