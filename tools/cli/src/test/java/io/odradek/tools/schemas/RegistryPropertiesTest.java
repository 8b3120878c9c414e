package io.odradek.tools.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.schemas.client.SchemaClientSettings;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.PropertyArguments;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** Only parses: nothing here opens a connection. */
final class RegistryPropertiesTest {
    private static final String JAAS =
            "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private static SchemaClientSettings settings(String properties) {
        return RegistryProperties.settings(
                Utils.propsToStringMap(PropertyArguments.parse(List.of(properties.split("\\|")))));
    }

    @Test
    void urlsAreTakenAsPeopleTypeThem() {
        var settings = settings(
                "schema.registry.url= HTTPS://ann:s3cret@a.test/contexts/.x/ , b.test:8081,,http://[::1]:1/\r");
        assertEquals(
                "[https://a.test/contexts/.x, http://b.test:8081, http://[::1]:1]",
                settings.urls().toString());
        assertFalse(settings.toString().contains("Basic"));
    }

    @Test
    void credentialsComeFromEverySource() {
        String basic = "Basic " + Base64.getEncoder().encodeToString("ann:p@ß:w".getBytes(UTF_8));
        for (String properties : List.of(
                "basic.auth.user.info=ann:p@ß:w ",
                "basic.auth.credentials.source=user_info|schema.registry.basic.auth.user.info=ann:p@ß:w",
                "basic.auth.credentials.source=URL|schema.registry.url=http://ann:p%40%C3%9F:w@a.test",
                "basic.auth.credentials.source=SASL_INHERIT|" + JAAS + "username=\"ann\" password=\"p\\100ß:w\";")) {
            assertEquals(basic, settings(properties).authorization(), properties);
        }
        assertEquals("Bearer a.b", settings("bearer.auth.token=a.b\n").authorization());
        assertNull(settings(JAAS + "username=\"ann\" password=\"x\";").authorization());
    }

    @Test
    void errorsNameThePropertyAndQuoteNoSecret() {
        Map.of(
                        "schema.registry.url=",
                        "it is empty",
                        "schema.registry.url=ftp://ann:s3cret@a.test",
                        "http or https",
                        "schema.registry.url=http://ann:s3cret @a.test",
                        "schema.registry.url is invalid",
                        "schema.registry.url=http://a.test?s3cret",
                        "no query",
                        "basic.auth.user.info=s3cret",
                        "USER:PASSWORD",
                        "basic.auth.user.info=a:s3cret|bearer.auth.token=s3cret",
                        "not both",
                        "bearer.auth.token=s3cret\nX: y",
                        "bearer.auth.token must be",
                        "bearer.auth.credentials.source=OAUTHBEARER",
                        "only STATIC_TOKEN",
                        "basic.auth.credentials.source=SASL_INHERIT|" + JAAS + "s3cret",
                        "not a valid JAAS",
                        "schema.registry.ssl.truststore.location=missing.jks",
                        "missing.jks")
                .forEach((properties, expected) -> {
                    String message =
                            String.valueOf(assertThrows(CommandException.class, () -> settings(properties), properties)
                                    .getMessage());
                    assertTrue(message.contains(expected) && !message.contains("s3cret"), message);
                });
    }
}
