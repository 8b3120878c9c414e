package io.odradek.iceberg.runtime;

import io.odradek.common.schemas.client.SchemaClientSettings;
import io.odradek.iceberg.catalog.BrokerTables;
import io.odradek.iceberg.catalog.TableRegistration;
import io.odradek.iceberg.catalog.Warehouse;
import io.odradek.iceberg.upkeep.SnapshotExpiry;
import io.odradek.iceberg.upsert.KeyIndex;
import io.odradek.iceberg.write.WriterContext;
import io.odradek.schemas.client.RestSchemaClient;
import io.odradek.tools.schemas.RegistryProperties;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assembles a worker, and runs it until the process is told to end. */
final class WorkerProcess {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerProcess.class);
    private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    private WorkerProcess() {}

    /** The tasks retry, without holding a thread meanwhile. */
    private static SchemaClientSettings registrySettings(Map<String, String> properties) {
        SchemaClientSettings given = RegistryProperties.settings(properties);
        SchemaClientSettings.Limits limits = given.limits();
        return new SchemaClientSettings(
                given.urls(),
                given.authorization(),
                given.tls(),
                new SchemaClientSettings.Limits(REGISTRY_TIMEOUT, 0, limits.cachedCharsMax(), limits.jsonCharsMax()));
    }

    static void run(WorkerConfig config, BrokerTables cluster, Warehouse warehouse) throws InterruptedException {
        var memory = new MemoryPlan(Runtime.getRuntime().maxMemory());
        var keys = new KeyIndex(memory.keyIndexBytes());
        Map<String, String> settings = config.properties();
        var upkeep = new UpkeepSchedule.Settings(
                WorkerConfig.UPKEEP.in(settings),
                new SnapshotExpiry(WorkerConfig.RETENTION_MS.in(settings), WorkerConfig.RETENTION_COUNT.in(settings)),
                new Semaphore(1));
        var pollBudget = new PollBudget(memory.pollBytes());
        var consumed = new ConsumedCluster(pollBudget);
        var results = new LinkedBlockingQueue<Runnable>();
        int threads = memory.threads(Runtime.getRuntime().availableProcessors());
        try (var metrics = new WorkerMetrics(keys);
                var registry = new RestSchemaClient(registrySettings(settings));
                var control = new Jobs("odradek-iceberg-control", 1, results);
                var deletions = new Jobs("odradek-iceberg-deletion", 1, results);
                var retries = new Jobs("odradek-iceberg-retry", threads, results);
                var jobs = new Jobs("odradek-iceberg-table", threads, results);
                var consumer = new KafkaConsumer<>(config.consumer(), consumed, pollBudget)) {
            Optional.ofNullable(settings.get(WorkerConfig.METRICS))
                    .ifPresent(address -> metrics.listen(address, settings));
            var writers = new WriterContext(
                    cluster, warehouse, new Registry(registry, config::allowsForeignSchemas), keys, memory.fileBytes());
            var context = new TaskContext(consumer, config.group(), writers, jobs, retries, upkeep, memory, metrics);
            var worker = new Worker(context, pollBudget, consumed, control, deletions, results);
            StopSignals.handle(worker::stop);
            LOG.info(
                    "Iceberg worker started in group {}, with {}",
                    config.group(),
                    TableRegistration.describe(warehouse.address()));
            worker.run();
            consumer.close(CloseOptions.timeout(LEAVE_TIMEOUT));
        }
    }
}
