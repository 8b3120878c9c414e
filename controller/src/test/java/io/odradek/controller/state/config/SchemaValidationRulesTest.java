package io.odradek.controller.state.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.topic.CreateTopics;
import io.odradek.wire.api.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The configs of validated topics. */
final class SchemaValidationRulesTest {
    private static final String VALUES = "confluent.value.schema.validation";

    private final ControllerHarness controller = new ControllerHarness(Map.of());

    @BeforeEach
    void startBrokers() {
        for (int id = 1; id <= 3; id++) {
            controller.join(id, "");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "_schemas|confluent.value.schema.validation=true|internal",
                "__mine|schema.validation.key.payload=true|internal",
                "t|schema.validation.mode=audit|would check nothing",
                "t|schema.validation.value.payload=true,confluent.value.schema.validation=false|contradicts",
                "t|confluent.key.schema.validation=true,errors.deadletterqueue.group.enable=true|dead-letter",
                "t|confluent.key.subject.name.strategy=com.example.MyStrategy|RecordNameStrategy",
                "t|confluent.schema.validation.context.name=a b|letters",
                "t|schema.validation.mode=warn|enforce or audit"
            })
    void refusesConfigsThatWouldNotBeEnforced(String topic, String configs, String reason) {
        Map<String, String> parsed = new HashMap<>();
        for (String config : configs.split(",")) {
            parsed.put(config.split("=")[0], config.split("=")[1]);
        }
        assertError(ErrorCode.INVALID_CONFIG, reason, create(topic, parsed));
    }

    @Test
    void storesTheSpellingsOfConfluent() {
        assertEquals(
                ApiError.NONE,
                create(
                        "t",
                        Map.of(
                                VALUES,
                                " TRUE",
                                "confluent.value.subject.name.strategy",
                                "recordnamestrategy",
                                "confluent.schema.validation.context.name",
                                ":.eu:",
                                "schema.validation.mode",
                                "Audit",
                                "errors.deadletterqueue.group.enable",
                                "true")));
        Map<String, String> stored = controller.image().configsOf(ConfigResource.topic("t"));
        assertEquals("true", stored.get(VALUES));
        assertEquals(
                "io.confluent.kafka.serializers.subject.RecordNameStrategy",
                stored.get("confluent.value.subject.name.strategy"));
        assertEquals(".eu", stored.get("confluent.schema.validation.context.name"));
        assertEquals("audit", stored.get("schema.validation.mode"));
    }

    private ApiError create(String topic, Map<String, String> configs) {
        var request = new CreateTopics.NewTopic(topic, -1, -1, List.of(), new HashMap<>(configs));
        return controller
                .run(ControllerState.createTopics(new CreateTopics(List.of(request), false)))
                .getFirst()
                .error();
    }

    private static void assertError(ErrorCode code, String part, ApiError error) {
        assertEquals(code, error.code(), error.message());
        assertTrue(error.message().contains(part), error.message());
    }
}
