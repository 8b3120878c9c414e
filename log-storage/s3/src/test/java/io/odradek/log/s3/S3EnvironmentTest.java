package io.odradek.log.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.StoreSetting;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Proxies and roles come from environment variables and system properties, so each case has a JVM of its own. */
@Timeout(120)
final class S3EnvironmentTest {
    private static final String DENIAL =
            "<ErrorResponse><Error><Code>AccessDenied</Code><Message>Not authorized to assume the role</Message></Error>"
                    + "<RequestId>r-17</RequestId></ErrorResponse>";

    private final Server store = new Server();
    private final Server other = new Server();
    private final String endpoint = "https://" + store.address();

    S3EnvironmentTest() throws IOException {}

    /** Notes the method and target of each request, and denies it. */
    private static final class Server {
        final ServerSocket socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        final Set<String> requests = new CopyOnWriteArraySet<>();

        Server() throws IOException {
            Thread.ofPlatform().daemon().start(() -> {
                while (!socket.isClosed()) {
                    try (Socket client = socket.accept()) {
                        client.getOutputStream()
                                .write("HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                                        .formatted(DENIAL.length(), DENIAL)
                                        .getBytes(UTF_8));
                        var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
                        requests.add(String.valueOf(in.readLine()).replace(" HTTP/1.1", ""));
                        var _ = in.skip(Long.MAX_VALUE);
                    } catch (IOException _) {
                        // The client or the test has ended.
                    }
                }
            });
        }

        String address() {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    /** Prints why a read from the endpoint in {@code args[0]} fails. */
    static final class Reader {
        private Reader() {}

        static void main(String[] args) {
            var noKeys = Map.of(StoreSetting.ACCESS_KEY_ID, "", StoreSetting.SECRET_ACCESS_KEY, "");
            boolean hasRole = System.getenv("AWS_ROLE_ARN") != null;
            try (var s3 = new S3Store(TestStores.config(args[0], hasRole ? noKeys : Map.of()))) {
                s3.getAll("a", 1);
            } catch (ObjectStoreException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    private static String read(String from, Map<String, String> variables, String... properties) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(properties));
        command.addAll(List.of(Reader.class.getName(), from));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
        builder.environment().putAll(variables);
        return new String(builder.start().getInputStream().readAllBytes(), UTF_8);
    }

    @AfterEach
    void stopServers() throws IOException {
        store.socket.close();
        other.socket.close();
    }

    @Test
    void anHttpsEndpointIsReachedThroughTheProxyInHttpsProxy() throws IOException {
        String output = read(endpoint, Map.of("HTTPS_PROXY", "http://" + other.address()));
        assertEquals(Set.of("CONNECT " + store.address()), other.requests, output);
    }

    @Test
    void anHttpsEndpointIsReachedThroughTheProxyInTheSystemProperties() throws IOException {
        String output = read(
                endpoint, Map.of(), "-Dhttps.proxyHost=127.0.0.1", "-Dhttps.proxyPort=" + other.socket.getLocalPort());
        assertEquals(Set.of("CONNECT " + store.address()), other.requests, output);
    }

    @Test
    void httpProxyAppliesOnlyToAnHttpEndpoint() throws IOException {
        var variables = Map.of("HTTP_PROXY", "http://" + other.address());
        String output = read(endpoint, variables) + read("http://" + store.address(), variables);
        assertEquals(Set.of("GET http://" + store.address() + "/bucket/a"), other.requests, output);
    }

    @Test
    void aHostInNoProxyIsReachedDirectly() throws IOException {
        String output = read(endpoint, Map.of("HTTPS_PROXY", "http://" + other.address(), "NO_PROXY", "a.b,127.0.*"));
        assertEquals(Set.of(), other.requests, output);
        assertTrue(output.contains("does not use TLS"), output);
    }

    @Test
    void aRoleThatCannotBeAssumedIsReportedWithItsCause(@TempDir Path directory) throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "hunter2");
        String output = read(
                endpoint,
                Map.of(
                        "AWS_ROLE_ARN",
                        "arn:aws:iam::123456789012:role/broker",
                        "AWS_WEB_IDENTITY_TOKEN_FILE",
                        token.toString(),
                        "AWS_REGION",
                        TestStores.REGION,
                        "AWS_ENDPOINT_URL",
                        "http://" + other.address()),
                "-Duser.home=" + directory);
        assertTrue(
                output.contains(
                        "s3://bucket (WebIdentityTokenFileCredentialsProvider: Not authorized to assume the role"
                                + " (Service: Sts, Status Code: 403)): set "),
                output);
    }
}
