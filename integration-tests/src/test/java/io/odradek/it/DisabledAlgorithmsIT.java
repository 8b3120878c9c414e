package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.testing.Prerequisite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** BoringSSL honours the JVM's {@code jdk.tls.disabledAlgorithms}, on Kafka listeners and on the controller listener. */
@ExtendWith(LogTails.class)
@SideBySide
final class DisabledAlgorithmsIT {
    private static final Path RSA_KEYSTORE = Path.of("../broker/network/src/test/resources/tls/other.pem");

    // Code points of the IANA registries.
    private static final String ECDHE_AES_128 = "c02f";
    private static final String ECDHE_AES_256 = "c030";
    private static final String RSA_AES_256 = "009d";
    private static final String RSA_SHA256 = "0401";
    private static final String RSA_SHA1 = "0201";

    private static final int HANDSHAKE_RECORD = 22;

    @Test
    void disabledSuitesAndSignaturesAreRejectedAndRsaKeyTransportIsOffByDefault(@TempDir Path directory)
            throws Exception {
        // Unlike the JDK's own list, this one allows TLS_RSA_*.
        Path policy = Files.writeString(
                directory.resolve("java.security"),
                "jdk.tls.disabledAlgorithms=TLSv1, TLSv1.1, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, rsa_pkcs1_sha1 usage HandshakeSignature\n");
        int tlsPort = Ports.freeTen() * 10 + 1;
        String addresses = "PLAINTEXT://127.0.0.1:{port},SSL://127.0.0.1:" + tlsPort;
        try (var cluster = ProcessCluster.start(ClusterSpec.combined("disabled-algorithms", 1)
                .withEnvironment("KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Djava.security.properties=" + policy)
                .with("listeners", addresses + ",CONTROLLER://127.0.0.1:{controller}")
                .with("advertised.listeners", addresses)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL,SSL:SSL")
                .with("ssl.keystore.type", "PEM")
                .with("ssl.keystore.location", RSA_KEYSTORE.toAbsolutePath().toString())
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", RSA_KEYSTORE.toAbsolutePath().toString())
                .with("ssl.client.auth", "required")
                .with("ssl.endpoint.identification.algorithm", ""))) {
            assertFalse(Files.readString(cluster.node(1).logFile()).contains("uses the JDK's TLS"));
            for (int port : new int[] {tlsPort, cluster.node(1).config().controllerPort()}) {
                assertTrue(accepts(port, ECDHE_AES_256, RSA_SHA256));
                assertFalse(accepts(port, ECDHE_AES_128, RSA_SHA256));
                assertFalse(accepts(port, ECDHE_AES_256, RSA_SHA1));
                assertFalse(accepts(port, RSA_AES_256, RSA_SHA256));
                assertTrue(completesHandshake(port, "RSA+SHA256"));
                assertFalse(completesHandshake(port, "RSA+SHA1"));
            }
        }
    }

    /** Sends a TLS 1.2 ClientHello with one suite and one signature algorithm, which this JVM's own policy would forbid. */
    private static boolean accepts(int port, String suite, String signature) throws IOException {
        String groups = "000a" + lengthPrefixed(2, lengthPrefixed(2, "0017"));
        String pointFormats = "000b" + lengthPrefixed(2, lengthPrefixed(1, "00"));
        String signatures = "000d" + lengthPrefixed(2, lengthPrefixed(2, signature));
        String hello = "0303" + "5a".repeat(32) + lengthPrefixed(1, "") + lengthPrefixed(2, suite)
                + lengthPrefixed(1, "00") + lengthPrefixed(2, groups + pointFormats + signatures);
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write(HexFormat.of().parseHex("160303" + lengthPrefixed(2, "01" + lengthPrefixed(3, hello))));
            return socket.getInputStream().read() == HANDSHAKE_RECORD;
        }
    }

    /** OpenSSL presents a trusted certificate over TLS 1.2, and signs with {@code signature}. */
    private static boolean completesHandshake(int port, String signature) throws IOException, InterruptedException {
        String command =
                "openssl s_client -connect 127.0.0.1:%d -tls1_2 -cipher ALL:@SECLEVEL=0 -client_sigalgs %s -cert %s"
                        .formatted(port, signature, RSA_KEYSTORE);
        Process client;
        try {
            client = new ProcessBuilder(command.split(" "))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            return Prerequisite.missing("openssl is not installed");
        }
        client.getOutputStream().close();
        assertTrue(client.waitFor(30, TimeUnit.SECONDS));
        return client.exitValue() == 0;
    }

    private static String lengthPrefixed(int lengthBytes, String hex) {
        return HexFormat.of().toHexDigits(hex.length() / 2, 2 * lengthBytes) + hex;
    }
}
