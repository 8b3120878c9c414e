package io.odradek.http.console.pages;

import io.odradek.http.server.HttpError;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.partitions.PartitionJson;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Waits for an admin call that succeeds or fails per partition, so that a partial change is reported as one. */
final class PartitionResults {
    private PartitionResults() {}

    /**
     * Returns the number of partitions.
     *
     * @param done what happened on success, such as "Deleted records"
     * @throws ExecutionException the first failure, if every partition failed
     */
    static <T> int awaitAll(String done, Map<TopicPartition, KafkaFuture<T>> results)
            throws ExecutionException, InterruptedException {
        TreeMap<TopicPartition, ExecutionException> failures = new TreeMap<>(PartitionJson.ORDER);
        for (var result : results.entrySet()) {
            try {
                result.getValue().get();
            } catch (ExecutionException e) {
                failures.put(result.getKey(), e);
            }
        }
        if (failures.isEmpty()) {
            return results.size();
        }
        var first = failures.firstEntry();
        if (failures.size() == results.size()) {
            throw first.getValue();
        }
        throw new HttpError(
                502,
                "%s for only %d of %d partitions. The first that failed is %s: %s"
                        .formatted(
                                done,
                                results.size() - failures.size(),
                                results.size(),
                                first.getKey(),
                                Launcher.errorMessage(first.getValue())));
    }
}
