package io.odradek.it.matrix;

import io.odradek.it.cluster.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks that a client's consumer reads exactly the expected records from the beginning of a topic, in order. */
final class FullReadCheck {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** By partition; guarded by itself. */
    private final List<List<String>> read = Stream.<List<String>>generate(ArrayList::new)
            .limit(ClientScenario.PARTITIONS)
            .toList();

    /**
     * @param expected the values of each partition
     */
    static void of(ClientLauncher launcher, MatrixClient client, String topic, List<List<String>> expected) {
        var reading = new FullReadCheck();
        int all = expected.stream().mapToInt(List::size).sum();
        String group = topic + "-" + client.name();
        try (ClientProcess program = launcher.consumer(client, topic, topic, group, reading::onOutput)) {
            Await.until(
                    all + " records read from " + topic, DEADLINE, () -> reading.count() >= all || !program.alive());
            program.endInput();
            program.awaitExit(DEADLINE);
        }
        synchronized (reading.read) {
            if (!reading.read.equals(expected)) {
                throw new AssertionError("the records read differ from the topic's content (read %d of %d); see %s.out"
                        .formatted(reading.count(), all, topic));
            }
        }
    }

    void onOutput(String line) {
        String[] parts = line.split(" ", 4);
        if (parts.length == 4 && parts[0].equals("read")) {
            synchronized (read) {
                read.get(Integer.parseInt(parts[1])).add(parts[3]);
            }
        }
    }

    int count() {
        synchronized (read) {
            return read.stream().mapToInt(List::size).sum();
        }
    }
}
