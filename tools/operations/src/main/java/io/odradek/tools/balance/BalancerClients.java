package io.odradek.tools.balance;

import io.odradek.tools.balance.run.BalanceJournal;
import io.odradek.tools.balance.run.BalanceProgress;
import io.odradek.tools.balance.run.Balancer;
import io.odradek.tools.balance.run.BalancerClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;

/** The Kafka clients of one balancer command, or of one round of continuous balancing. Confined to one thread. */
final class BalancerClients implements AutoCloseable {
    final Admin admin;
    final BalanceJournal journal;
    final Balancer balancer;
    private final BalanceJournalTopic topic;

    BalancerClients(Map<?, ?> client, BalanceProgress.Listener listener, int concurrency) {
        Map<String, Object> settings = new HashMap<>(Map.of("enable.metrics.push", "false"));
        client.forEach((key, value) -> settings.put(key.toString(), value));
        admin = Admin.create(settings);
        topic = new BalanceJournalTopic(admin, settings);
        journal = new BalanceJournal(
                topic, BalancerClock.SYSTEM, UUID.randomUUID().toString());
        balancer = new Balancer(new AdminBalancerCluster(admin), journal, BalancerClock.SYSTEM, listener, concurrency);
    }

    @Override
    public void close() {
        // The clients do not close cleanly on an interrupted thread.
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
