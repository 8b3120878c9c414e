package io.odradek.tools.provision;

import io.odradek.common.text.ConfigProviders;
import io.odradek.common.text.Pem;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Json;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.cli.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicExistsException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** What the Helm chart's Job runs. It has no script of its own, and its arguments may change with the chart. */
@Command(name = "provision", description = "Create the declared users, ACLs and topics.")
@SuppressWarnings("NullAway.Init") // All parameters are required.
public final class ProvisionCommand extends Tool {
    /** Brokers may still be starting, or restarting, when the Job begins. */
    private static final int ATTEMPTS = 30;

    private static final Duration BACKOFF = Duration.ofSeconds(2);

    @Parameters(index = "0", paramLabel = "<host:port,...>", description = "Brokers' inter-broker listeners.")
    private String bootstrapServers;

    @Parameters(index = "1", paramLabel = "<server.properties>", description = "A broker's configuration.")
    private Path nodeConfig;

    @Parameters(index = "2", paramLabel = "<file>", description = "The declaration, in JSON.")
    private Path declarationFile;

    @Parameters(
            index = "3",
            paramLabel = "<installed file>",
            description = "The cluster's current declaration. No change is begun while it differs from <file>.")
    private Path installedFile;

    public static void main(String[] args) {
        Launcher.runAndExit(new ProvisionCommand(), args);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Declaration declaration =
                Objects.requireNonNull(Json.read(Files.readString(declarationFile), Declaration.class));
        try (Admin admin = Admin.create(clientSettings())) {
            // Topics first, because they are what is usually refused, and a failed upgrade should leave access as it
            // was.
            for (Declaration.Topic topic : declaration.topics()) {
                attempt("topic " + topic.name(), () -> new DeclaredTopics(admin, out()).apply(topic));
            }
            for (Declaration.User user : declaration.users()) {
                attempt("user " + user.name(), () -> new DeclaredUsers(admin, out()).apply(user));
            }
        }
        return 0;
    }

    private Properties clientSettings() throws IOException {
        Properties node = PropertyArguments.load(nodeConfig);
        ConfigProviders.resolve(node);
        Map<String, String> login = NodeLogin.of(node);
        if ("PEM".equals(login.get("ssl.keystore.type"))) {
            String location = login.getOrDefault("ssl.keystore.location", "");
            Pem.convertKeystore(
                    login,
                    location.isEmpty()
                            ? login.getOrDefault("ssl.keystore.key", "")
                            : Files.readString(Path.of(location), StandardCharsets.ISO_8859_1));
        }
        Properties client = new Properties();
        client.putAll(login);
        client.put("bootstrap.servers", bootstrapServers);
        client.put("default.api.timeout.ms", "10000");
        client.put("request.timeout.ms", "5000");
        return client;
    }

    private interface Change {
        void make() throws IOException, ExecutionException, InterruptedException;
    }

    private void attempt(String what, Change change) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            if (Files.mismatch(declarationFile, installedFile) >= 0) {
                throw new CommandException(
                        "Stopped before %s, because the declaration has been replaced.".formatted(what));
            }
            try {
                change.make();
                return;
            } catch (ExecutionException e) {
                Throwable cause = Launcher.cause(e);
                boolean mayPass = cause instanceof RetriableException
                        || cause instanceof InvalidReplicationFactorException
                        || (cause instanceof TopicExistsException && attempt == 1);
                if (!mayPass || attempt == ATTEMPTS) {
                    throw new CommandException(
                            "Failed to set up %s: %s%s".formatted(what, Launcher.errorMessage(e), remedy(cause)), e);
                }
            }
            Thread.sleep(BACKOFF);
        }
    }

    private static String remedy(Throwable cause) {
        String tooEarly = " If this upgrade restarts the pods with that setting, repeat it with --wait.";
        if (cause instanceof AuthorizationException) {
            return "\nAdd the brokers' own principal, such as the subject of their certificate, to super.users."
                    + tooEarly;
        }
        return cause instanceof SecurityDisabledException ? "\nACLs need authorizer.class.name." + tooEarly : "";
    }
}
