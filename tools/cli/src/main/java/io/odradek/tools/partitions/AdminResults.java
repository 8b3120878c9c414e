package io.odradek.tools.partitions;

import io.odradek.tools.cli.Launcher;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Waits for admin client results, for commands that monitor a cluster while topics are created and deleted. */
public final class AdminResults {
    private AdminResults() {}

    /** Waits up to the client's own timeout, and throws the unwrapped exception. */
    public static <T> T of(Future<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause
                    ? cause
                    : new KafkaException(Launcher.errorMessage(e), e);
        }
    }

    /** Omits the results of topics that no longer exist. */
    public static <K, V> Map<K, V> ofExisting(Map<K, KafkaFuture<V>> futures) {
        Map<K, V> found = new HashMap<>();
        futures.forEach((key, future) -> {
            try {
                found.put(key, of(future));
            } catch (UnknownTopicOrPartitionException _) {
                // It was deleted after it was listed.
            }
        });
        return found;
    }
}
