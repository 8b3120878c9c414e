package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.ground.Machine;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** A node is killed, and one file of one of its replicas is damaged before it starts again. */
final class DamagedFile implements Fault {
    private static final int BLOCK_BYTES = 4096;

    private enum Harm {
        DELETED,
        TRUNCATED,
        ZEROED_BLOCK,
        FLIPPED_BIT
    }

    private final Patients patients;
    private final Machine machine;
    private final TopicPartition partition;
    private final Random random;
    private final Harm harm;
    private String fileName = "";

    DamagedFile(Patients patients, Machine machine, TopicPartition partition, Random random) {
        this.patients = patients;
        this.machine = machine;
        this.partition = partition;
        this.random = random;
        this.harm = Harm.values()[random.nextInt(Harm.values().length)];
    }

    @Override
    public String target() {
        return "node %d, %s/%s %s".formatted(machine.id(), partition, fileName, harm);
    }

    @Override
    public void begin() throws IOException {
        patients.take(machine);
        patients.down(machine);
        machine.kill();
        Path file = choose(patients.ground().editDisk(machine.id()).resolve(partition.toString()));
        fileName = String.valueOf(file.getFileName());
        try (var content = new RandomAccessFile(file.toFile(), "rw")) {
            long at = random.nextLong(content.length());
            switch (harm) {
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

    /** A segment at least half of the time. */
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
        patients.start(machine);
        patients.giveBack(machine);
    }
}
