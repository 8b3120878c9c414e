package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.environment.ChaosNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Kills a node and corrupts one file of one of its replicas before it restarts. */
final class FileCorruptionFault implements Fault {
    private static final int BLOCK_BYTES = 4096;

    private enum Damage {
        DELETED,
        TRUNCATED,
        ZEROED_BLOCK,
        FLIPPED_BIT
    }

    private final FaultTargets targets;
    private final ChaosNode node;
    private final List<TopicPartition> partitions;
    private final Random random;
    private final Damage damage;
    private String fileName = "";

    FileCorruptionFault(FaultTargets targets, ChaosNode node, List<TopicPartition> partitions, Random random) {
        this.targets = targets;
        this.node = node;
        this.partitions = partitions;
        this.random = random;
        this.damage = Damage.values()[random.nextInt(Damage.values().length)];
    }

    @Override
    public String target() {
        return "node %d, %s %s".formatted(node.id(), fileName, damage);
    }

    @Override
    public void begin() throws IOException {
        targets.reserve(node);
        targets.markDown(node);
        node.kill();
        Path disk = targets.environment().editDisk(node.id());
        List<Path> replicas = partitions.stream()
                .map(partition -> disk.resolve(partition.toString()))
                .filter(Files::isDirectory)
                .toList();
        if (replicas.isEmpty()) {
            throw new IOException("node " + node.id() + " has no replica of the topic");
        }
        Path file = choose(replicas.get(random.nextInt(replicas.size())));
        fileName = disk.relativize(file).toString();
        try (var content = new RandomAccessFile(file.toFile(), "rw")) {
            long at = random.nextLong(content.length());
            switch (damage) {
                case DELETED -> Files.delete(file);
                case TRUNCATED -> content.setLength(at);
                case ZEROED_BLOCK -> {
                    long block = at - at % BLOCK_BYTES;
                    content.seek(block);
                    content.write(new byte[(int) Math.min(BLOCK_BYTES, content.length() - block)]);
                }
                case FLIPPED_BIT -> {
                    content.seek(at);
                    int flipped = content.read() ^ (1 << random.nextInt(Byte.SIZE));
                    content.seek(at);
                    content.write(flipped);
                }
            }
        }
    }

    /** Chooses a segment file at least half of the time. */
    private Path choose(Path replica) throws IOException {
        String suffix = random.nextBoolean() ? ".log" : "";
        try (Stream<Path> all = Files.list(replica)) {
            List<Path> files = all.filter(file ->
                            file.toString().endsWith(suffix) && file.toFile().length() > 0)
                    .sorted()
                    .toList();
            return files.get(random.nextInt(files.size()));
        }
    }

    @Override
    public void end() {
        targets.start(node);
        targets.release(node);
    }
}
