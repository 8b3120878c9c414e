package io.odradek.it.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.GroupState;
import org.junit.jupiter.api.Test;

/**
 * One cluster, broken and mended scene by scene. The quick scenes run by default; all with {@code -Dexplain.table=FILE},
 * which gets the verdicts; {@code -Dexplain.scenes=a,b} chooses some, and is the only way to {@code large}.
 */
final class ExplainIT {
    private static final String QUICK = "healthy,changes,poison,hidden,down";

    private static Map<String, Actors.Step> scenes(Stage stage, Judge judge) {
        var actors = new Actors(stage);
        var nodes = new NodeScenes(stage, actors, judge);
        var replicas = new ReplicaScenes(stage, actors, judge);
        var groups = new GroupScenes(stage, actors, judge);
        var producers = new ProducerScenes(stage, actors, judge);
        var access = new AccessScenes(stage, judge);
        Map<String, Actors.Step> scenes = new LinkedHashMap<>();
        scenes.put("too-few", groups::tooFewBrokers);
        scenes.put("healthy", nodes::healthy);
        scenes.put("stopping", nodes::stopping);
        scenes.put("down", nodes::oneDownThenTwo);
        scenes.put("frozen", nodes::frozen);
        scenes.put("stale", nodes::staleSurvivor);
        scenes.put("unbalanced", nodes::unbalanced);
        scenes.put("full", replicas::full);
        scenes.put("failed", replicas::failed);
        scenes.put("slow-writes", replicas::slowWrites);
        scenes.put("slow-followers", replicas::slowFollowers);
        scenes.put("move", replicas::throttledMove);
        scenes.put("throttle", replicas::forgottenThrottle);
        scenes.put("one-address", access::oneWrong);
        scenes.put("all-addresses", access::allWrong);
        scenes.put("inside", access::wrongBetweenBrokers);
        scenes.put("locked-out", access::lockedOut);
        scenes.put("hidden", access::hiddenTopic);
        scenes.put("poison", groups::poison);
        scenes.put("transactions", producers::transactions);
        scenes.put("classic", () -> groups.blocked("classic", GroupState.PREPARING_REBALANCE));
        scenes.put("consumer", () -> groups.blocked("consumer", GroupState.RECONCILING));
        scenes.put("slow-group", groups::slow);
        scenes.put("astray", groups::astray);
        scenes.put("quotas", producers::quotas);
        scenes.put("hot", producers::hotThenTooLarge);
        scenes.put("changes", producers::changes);
        if (System.getProperty("explain.scenes") != null) {
            scenes.put("large", nodes::large);
        }
        return scenes;
    }

    @Test
    void namesTheCauseAndTheNextStepOfEverySituation() throws Exception {
        String table = System.getProperty("explain.table");
        try (Stage stage = new Stage(table == null)) {
            Judge judge = new Judge(stage.cluster(), table != null);
            Map<String, Actors.Step> scenes = scenes(stage, judge);
            List<String> failed = new ArrayList<>();
            for (String name : System.getProperty(
                            "explain.scenes", table == null ? QUICK : String.join(",", scenes.keySet()))
                    .split(",")) {
                stage.mend();
                try {
                    Objects.requireNonNull(scenes.get(name), () -> "the scenes are " + scenes.keySet())
                            .run();
                } catch (Exception | AssertionError e) {
                    if (table == null) {
                        stage.cluster().printLogTails();
                        throw e;
                    }
                    failed.add("scene " + name + " broke off: " + e);
                    System.out.println(failed.getLast());
                }
                if (table != null && !judge.verdicts().isEmpty()) {
                    Files.writeString(Path.of(table), SituationTable.of(judge.verdicts(), stage.cluster()));
                }
            }
            judge.verdicts().stream().filter(one -> !one.isRight()).forEach(one -> failed.add(one.situation()));
            assertEquals(List.of(), failed);
        }
    }
}
