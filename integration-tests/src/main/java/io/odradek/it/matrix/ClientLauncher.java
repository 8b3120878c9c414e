package io.odradek.it.matrix;

import io.odradek.it.cluster.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Starts the client programs.
 *
 * @param clients the directory that contains a directory for each client
 * @param logs the directory for their output
 * @param bootstrap the cluster's bootstrap servers
 * @param environment the variables with their security settings
 */
record ClientLauncher(Path clients, Path logs, String bootstrap, Map<String, String> environment) {
    ClientProcess producer(MatrixClient client, String role, String topic, String codec, Consumer<String> onLine) {
        return start(client, role, codec, onLine, "produce", bootstrap, topic);
    }

    ClientProcess consumer(MatrixClient client, String role, String topic, String group, Consumer<String> onLine) {
        return start(client, role, "none", onLine, "consume", bootstrap, topic, group);
    }

    ClientProcess transactor(MatrixClient client, String topic, String transactionalId, Consumer<String> onLine) {
        return start(client, "transactor", "none", onLine, "transact", bootstrap, topic, transactionalId);
    }

    Path logsOf(MatrixClient client) {
        return logs.resolve(client.name());
    }

    private ClientProcess start(
            MatrixClient client, String role, String codec, Consumer<String> onLine, String... args) {
        var command = new ArrayList<String>();
        command.add(clients.resolve(client.directory()).resolve("run").toString());
        command.add(client.variant());
        command.addAll(List.of(args));
        return new ClientProcess(role, command, environment(codec), logsOf(client), onLine);
    }

    private Map<String, String> environment(String codec) {
        var all = new HashMap<>(environment);
        all.put("MATRIX_JAVA", Command.currentJava());
        all.put("MATRIX_CODEC", codec);
        return all;
    }
}
