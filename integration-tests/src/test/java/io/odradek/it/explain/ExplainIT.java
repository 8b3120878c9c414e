package io.odradek.it.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.SideBySide;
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
 * Breaks and repairs one cluster, scenario by scenario, and checks each diagnosis. The quick scenarios run by default.
 * {@code -Dexplain.table=FILE} runs all and writes the results to that file; {@code -Dexplain.scenes=a,b} selects some,
 * and is the only way to run {@code large}.
 */
@SideBySide
final class ExplainIT {
    private static final String QUICK =
            "healthy,unreplicated,changes,poison,hidden,features,hidden-id,down,tiered,corrupt-object";

    private static Map<String, ScenarioClients.Step> scenarios(ExplainFixture fixture, DiagnosisChecker checker) {
        var clients = new ScenarioClients(fixture);
        var nodes = new NodeScenarios(fixture, clients, checker);
        var replicas = new ReplicaScenarios(fixture, clients, checker);
        var groups = new GroupScenarios(fixture, clients, checker);
        var producers = new ProducerScenarios(fixture, clients, checker);
        var features = new FeatureScenarios(fixture, clients, checker);
        var access = new AccessScenarios(fixture, checker);
        var tiering = new TieringScenarios(fixture, clients, checker);
        Map<String, ScenarioClients.Step> scenarios = new LinkedHashMap<>();
        scenarios.put("too-few", groups::tooFewBrokers);
        scenarios.put("healthy", nodes::healthy);
        scenarios.put("stopping", nodes::stopping);
        scenarios.put("down", nodes::oneDownThenTwo);
        scenarios.put("frozen", nodes::frozen);
        scenarios.put("stale", nodes::staleSurvivor);
        scenarios.put("unbalanced", nodes::unbalanced);
        scenarios.put("full", replicas::full);
        scenarios.put("failed", replicas::failed);
        scenarios.put("slow-writes", replicas::slowWrites);
        scenarios.put("slow-followers", replicas::slowFollowers);
        scenarios.put("unreplicated", replicas::unreplicatedOffsets);
        scenarios.put("move", replicas::throttledMove);
        scenarios.put("throttle", replicas::forgottenThrottle);
        scenarios.put("one-address", access::oneWrongAddress);
        scenarios.put("all-addresses", access::allAddressesWrong);
        scenarios.put("inside", access::wrongBetweenBrokers);
        scenarios.put("locked-out", access::lockedOut);
        scenarios.put("hidden", access::hiddenTopic);
        scenarios.put("features", features::everyFeature);
        scenarios.put("hidden-id", features::hiddenTransaction);
        scenarios.put("limit", features::leakedGroups);
        scenarios.put("poison", groups::poison);
        scenarios.put("transactions", producers::transactions);
        scenarios.put("classic", () -> groups.blocked("classic", GroupState.PREPARING_REBALANCE));
        scenarios.put("consumer", () -> groups.blocked("consumer", GroupState.RECONCILING));
        scenarios.put("slow-group", groups::slow);
        scenarios.put("astray", groups::wrongOffsetsAndNames);
        scenarios.put("quotas", producers::quotas);
        scenarios.put("hot", producers::hotThenTooLarge);
        scenarios.put("changes", producers::changes);
        scenarios.put("tiered", tiering::healthyAndPlans);
        scenarios.put("corrupt-object", tiering::damagedObject);
        scenarios.put("missing-object", tiering::missingObject);
        scenarios.put("held-uploads", tiering::heldUploads);
        scenarios.put("wrong-stores", tiering::wrongStores);
        scenarios.put("recall", tiering::recall);
        if (System.getProperty("explain.scenes") != null) {
            scenarios.put("large", nodes::large);
        }
        return scenarios;
    }

    @Test
    void namesTheCauseAndTheNextStepOfEverySituation() throws Exception {
        String table = System.getProperty("explain.table");
        try (ExplainFixture fixture = new ExplainFixture(table == null)) {
            DiagnosisChecker checker = new DiagnosisChecker(fixture.cluster(), table != null);
            Map<String, ScenarioClients.Step> scenarios = scenarios(fixture, checker);
            List<String> failed = new ArrayList<>();
            for (String name : System.getProperty(
                            "explain.scenes", table == null ? QUICK : String.join(",", scenarios.keySet()))
                    .split(",")) {
                fixture.reset();
                try {
                    Objects.requireNonNull(scenarios.get(name), () -> "the scenarios are " + scenarios.keySet())
                            .run();
                } catch (Exception | AssertionError e) {
                    if (table == null) {
                        fixture.cluster().printLogTails();
                        throw e;
                    }
                    failed.add("scenario " + name + " was aborted: " + e);
                    System.out.println(failed.getLast());
                }
                if (table != null && !checker.results().isEmpty()) {
                    Files.writeString(Path.of(table), SituationTable.of(checker.results(), fixture.cluster()));
                }
            }
            checker.results().stream().filter(one -> !one.isCorrect()).forEach(one -> failed.add(one.situation()));
            assertEquals(List.of(), failed);
        }
    }
}
