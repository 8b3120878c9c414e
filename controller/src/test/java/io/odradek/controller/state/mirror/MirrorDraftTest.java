package io.odradek.controller.state.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.control.mirror.ConfigureMirror;
import io.odradek.wire.control.mirror.TopicRule;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MirrorDraftTest {

    private final ControllerHarness harness = new ControllerHarness(Map.of());

    private interface DraftChange {
        void apply(MirrorDraft draft) throws ItemRejectedException;
    }

    @Test
    void mirrorsBeyondTheLimitAreRefused() {
        for (int i = 0; i < 1_000; i++) {
            assertEquals(i < 100 ? "" : "A cluster can have at most 100 mirrors.", create("m" + i));
        }
    }

    @Test
    void aMirrorWithTooManyPatternsCanStillBeStopped() {
        assertEquals("", create("m"));
        for (int i = 0; i < 1_000; i++) {
            assertEquals(i >= 100, addRule("start" + i, true).contains("100 topic patterns"));
        }
        for (int i = 0; i <= 100; i++) {
            assertEquals(i >= 100, addRule("stop" + i, false).contains("200 topic patterns"));
        }
        assertEquals("", addRule(".*", false));
        assertEquals("", addRule("again", true));
    }

    private String create(String name) {
        var change = ConfigureMirror.newBuilder()
                .setCreate(true)
                .putSet("bootstrap.servers", "localhost:9092")
                .build();
        return rejection(name, draft -> new MirrorDefinition(draft).configure(change));
    }

    private String addRule(String regex, boolean include) {
        return rejection(
                "m",
                draft -> draft.addRule(TopicRule.newBuilder()
                        .setRegex(regex)
                        .setInclude(include)
                        .build()));
    }

    /** Empty if the change was committed. */
    private String rejection(String mirror, DraftChange change) {
        return harness.run(ControllerState.Command.of(context -> {
            var draft = new MirrorDraft(context, mirror);
            try {
                change.apply(draft);
                return Decision.of(draft.decision().records(), "");
            } catch (ItemRejectedException e) {
                return Decision.reply(e.error().message());
            }
        }));
    }
}
