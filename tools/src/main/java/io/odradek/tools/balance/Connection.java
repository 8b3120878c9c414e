package io.odradek.tools.balance;

import io.odradek.tools.balance.run.Balancer;
import io.odradek.tools.balance.run.Journal;
import io.odradek.tools.balance.run.Progress;
import io.odradek.tools.balance.run.Time;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;

/** Confined to one thread. The clients of one command, or of one round of continuous balancing. */
final class Connection implements AutoCloseable {
    final Admin admin;
    final Journal journal;
    final Balancer balancer;
    private final JournalTopic topic;

    Connection(Map<?, ?> client, Progress.Listener listener, int width) {
        Map<String, Object> settings = new HashMap<>(Map.of("enable.metrics.push", "false"));
        client.forEach((key, value) -> settings.put(key.toString(), value));
        admin = Admin.create(settings);
        topic = new JournalTopic(admin, settings);
        journal = new Journal(topic, Time.REAL, UUID.randomUUID().toString());
        balancer = new Balancer(new AdminCluster(admin), journal, Time.REAL, listener, width);
    }

    @Override
    public void close() {
        // The clients do not close in order on a thread that is interrupted.
        boolean interrupted = Thread.interrupted();
        try {
            topic.close();
        } finally {
            admin.close(Duration.ofSeconds(1));
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
