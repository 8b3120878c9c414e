package io.odradek.controller.state.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.replica.UnregisterBroker;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.upgrade.ReleaseLevels;
import io.odradek.wire.upgrade.RetiredFeatures;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class ClusterLevelRulesTest {
    private static final List<String> PREVIOUS = ReleaseLevels.OF_BROKER.subList(0, 10);
    private static final List<String> OLDER = ReleaseLevels.OF_BROKER.subList(0, 5);

    private final ControllerHarness controller = new ControllerHarness(Map.of());

    private void asAfterAnUpgrade() {
        controller.run((_, _, _) -> Decision.of(List.of(ImageRecords.feature(ClusterLevel.FEATURE, 0)), true));
    }

    private ApiError setLevel(int level) {
        var direction = level == 0 ? UpdateFeatures.Direction.UNSAFE_DOWNGRADE : UpdateFeatures.Direction.UPGRADE;
        return controller.run(ControllerState.updateFeatures(
                new UpdateFeatures(List.of(new UpdateFeatures.Item(ClusterLevel.FEATURE, level, direction)), false)));
    }

    private static void assertRefused(String part, ApiError error) {
        assertTrue(error.isError() && error.message().contains(part), error::toString);
    }

    @Test
    void aNewClusterHasTheLatestLevelAndKeepsIt() {
        assertEquals(ClusterLevel.LATEST, controller.image().level());
        assertRefused("cannot be lowered", setLevel(0));
        assertRefused("does not support odradek.version=1", controller.registerWith(1, "", PREVIOUS, 1));
    }

    @Test
    void theLevelIsRaisedOnlyOnceEveryNodeSupportsIt() {
        asAfterAnUpgrade();
        assertRefused("runs 0.4.0 or earlier", controller.registerWith(1, "", OLDER, 1));
        assertEquals(ApiError.NONE, controller.registerWith(1, "", PREVIOUS, 2));
        assertRefused("Brokers [1]", setLevel(1));
        controller.run(ControllerState.unregisterBroker(new UnregisterBroker(1)));

        controller.state.setVoterLevels(
                () -> Map.of(7, OptionalInt.of(1), 8, OptionalInt.of(0), 9, OptionalInt.empty()));
        assertRefused("Controllers [8, 9]", setLevel(1));
        controller.state.setVoterLevels(Map::of);
        assertEquals(ApiError.NONE, setLevel(1));
    }

    @Test
    void thePreviousReleaseGetsTheFeaturesThatAreUsedUntilTheLevelIsRaised() {
        asAfterAnUpgrade();
        controller.join(1, "a");
        controller.create("plain", 1);
        assertEquals(List.of(), retired());
        controller.createWith(
                "t",
                Map.of(
                        "confluent.value.schema.validation",
                        "true",
                        "iceberg.mode",
                        "key_value",
                        "leaders.preference",
                        "racks:a"),
                1);
        assertEquals(List.of("iceberg.version", "rack.rules.version", "schema.validation.version"), retired());
        assertEquals(ApiError.NONE, setLevel(1));
        assertEquals(List.of(), retired());
    }

    private List<String> retired() {
        return controller.image().features().keySet().stream()
                .filter(RetiredFeatures::contains)
                .sorted()
                .toList();
    }
}
