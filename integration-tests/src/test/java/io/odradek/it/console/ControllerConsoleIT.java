package io.odradek.it.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests the web console of a controller-only node while its single broker starts, changes its address and disables
 * SASL.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class ControllerConsoleIT {
    @Test
    void consoleFollowsBrokerChanges() throws Exception {
        var spec = ClusterSpec.separate("controller-console", 1, 1)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,NAMED:SASL_PLAINTEXT")
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with(
                        "listener.name.named.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"spool\";");
        int port = Ports.free();
        var ann = new ConsoleHttpClient("http://127.0.0.1:" + port + "/");
        try (var cluster = ProcessCluster.laidOut(spec, Distribution.underTest())) {
            var controller = cluster.node(101);
            var broker = cluster.node(1);
            Path file = broker.config().file();
            String plain = Files.readString(file);
            Files.writeString(
                    controller.config().file(), "console.listener=127.0.0.1:" + port + "\n", StandardOpenOption.APPEND);
            cluster.format();
            controller.start();
            await(ann, "GET session", 503, "no broker is registered");

            Files.writeString(file, withSasl(plain, Ports.free()));
            broker.start();
            await(ann, "GET cluster", 401, "sign in");
            cluster.awaitWhole();
            assertEquals(401, ann.signIn("ann", "wrong").statusCode());
            assertEquals(200, ann.signIn("ann", "spool").statusCode());
            String response =
                    ann.json("POST explain", "about", "topic", "topic", "none").toString();
            assertTrue(response.contains("--command-config client.properties --list"), response);

            int moved = Ports.free();
            broker.kill();
            Files.writeString(file, withSasl(plain, moved));
            broker.start();
            await(ann, "GET cluster", 200, ":" + moved);

            broker.kill();
            Files.writeString(file, plain);
            broker.start();
            await(ann, "GET session", 200, "\"signIn\":false");
            cluster.awaitWhole();
        }
    }

    private static String withSasl(String settings, int port) {
        return settings.replaceAll("(?m)^(advertised\\.)?listeners=.*", "$0,NAMED://127.0.0.1:" + port);
    }

    private static void await(ConsoleHttpClient client, String request, int status, String text) {
        Await.until(status + " with " + text, ConsoleCluster.DEADLINE, () -> {
            var response = client.send(request);
            return response.statusCode() == status && response.body().contains(text);
        });
    }
}
