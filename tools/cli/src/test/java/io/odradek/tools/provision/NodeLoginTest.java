package io.odradek.tools.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

final class NodeLoginTest {
    private static final String NODE = """
            listener.security.protocol.map=CLIENT:SASL_SSL,OPEN:PLAINTEXT,INTERNAL:SSL,LOGIN:SASL_PLAINTEXT
            ssl.keystore.location=/all.p12
            ssl.key.password=secret
            ssl.client.auth=required
            listener.name.internal.ssl.keystore.location=/internal.p12
            listener.name.client.ssl.truststore.location=/client.p12
            sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512
            listener.name.login.scram-sha-512.sasl.jaas.config=Scram required;
            listener.name.login.plain.sasl.jaas.config=Plain required;
            """;

    private static Map<String, String> loginAt(String listener) throws IOException {
        Properties node = new Properties();
        node.load(new StringReader(NODE + "inter.broker.listener.name=" + listener));
        return NodeLogin.of(node);
    }

    @Test
    void aPlaintextListenerGetsNoSecrets() throws IOException {
        assertEquals(Map.of("security.protocol", "PLAINTEXT"), loginAt("OPEN"));
    }

    @Test
    void theListenersOwnStoresWin() throws IOException {
        assertEquals(
                Map.of(
                        "security.protocol",
                        "SSL",
                        "ssl.keystore.location",
                        "/internal.p12",
                        "ssl.key.password",
                        "secret"),
                loginAt("INTERNAL"));
    }

    @Test
    void theLoginIsThatOfTheInterBrokerMechanism() throws IOException {
        assertEquals(
                Map.of(
                        "security.protocol", "SASL_PLAINTEXT",
                        "sasl.mechanism", "SCRAM-SHA-512",
                        "sasl.jaas.config", "Scram required;"),
                loginAt("LOGIN"));
    }
}
