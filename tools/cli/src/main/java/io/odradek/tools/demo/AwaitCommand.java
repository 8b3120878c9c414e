package io.odradek.tools.demo;

import io.odradek.tools.cli.AdminConnection;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code odradek-demo.sh await}: returns once the expected number of brokers is registered. */
@Command(name = "await", description = "Wait until the given number of brokers is registered.")
final class AwaitCommand extends Tool {

    private static final int REQUEST_TIMEOUT_MS = 2_000;
    private static final int BACKOFF_MS = 50;

    @Mixin
    private final AdminConnection connection = new AdminConnection();

    @Option(
            names = "--brokers",
            required = true,
            paramLabel = "<n>",
            description = "The number of brokers to wait for.")
    private int brokers;

    @Option(names = "--timeout-seconds", paramLabel = "<n>", description = "How long to wait. Default: 60.")
    private int timeoutSeconds = 60;

    @Override
    public Integer call() throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        Properties properties = connection.properties();
        properties.setProperty(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, "100");
        String lastFailure = "no broker responded";
        try (Admin admin = Admin.create(properties)) {
            while (System.nanoTime() < deadline) {
                try {
                    int found = brokers(admin);
                    if (found >= brokers) {
                        return 0;
                    }
                    lastFailure = "only %d of %d brokers are registered".formatted(found, brokers);
                } catch (Exception e) {
                    lastFailure = Launcher.errorMessage(e);
                }
                Thread.sleep(BACKOFF_MS);
            }
        }
        throw new CommandException("The cluster was not ready within %d s: %s".formatted(timeoutSeconds, lastFailure));
    }

    private static int brokers(Admin admin) throws Exception {
        return admin.describeCluster(new DescribeClusterOptions().timeoutMs(REQUEST_TIMEOUT_MS))
                .nodes()
                .get()
                .size();
    }
}
