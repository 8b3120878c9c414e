package io.odradek.it.chaos.environment;

import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.Reaper;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives every node its own file system on a loop device. A ballast file makes it full, fsfreeze makes it hang, and
 * freezing it most of the time makes it slow.
 */
final class LoopDisks implements AutoCloseable {
    static final String[] PROGRAMS = {"mkfs.ext4", "mount", "umount", "fsfreeze", "fallocate"};

    private static final String SIZE = "2G";

    private final Path directory;
    private final List<Integer> nodes;
    private final Map<Integer, BackgroundProcess> slowing = new HashMap<>();

    LoopDisks(Path directory, List<Integer> nodes) {
        this.directory = directory;
        this.nodes = nodes;
        Reaper.runAtExit(removal());
        for (int node : nodes) {
            Shell.run("""
                    mkdir -p %1$s
                    truncate -s %3$s %2$s
                    mkfs.ext4 -q -F -m 0 %2$s
                    mount -o loop %2$s %1$s
                    """.formatted(mountPoint(node), image(node), SIZE));
        }
    }

    /** The log directory. It is not the mount point itself, which contains lost+found. */
    Path data(int node) {
        return mountPoint(node).resolve("data");
    }

    void fill(int node) {
        Shell.run("""
                for leave in 131072 16384 0; do
                    free=$(df --output=avail -B1 %1$s | tail -1)
                    fallocate -l $((free > leave ? free - leave : 4096)) %1$s/ballast.$leave || true
                done
                """.formatted(mountPoint(node)));
    }

    void free(int node) {
        Shell.run("rm -f %s/ballast.*".formatted(mountPoint(node)));
    }

    void hang(int node) {
        Shell.run("fsfreeze -f " + mountPoint(node));
    }

    void slow(int node) {
        // The loop exits only after a thaw, because nothing would undo a freeze that outlived it.
        String loop = """
                trap 'ended=yes' TERM
                while [ -z "$ended" ]; do fsfreeze -f %1$s; sleep 0.15; fsfreeze -u %1$s; sleep 0.05; done\
                """.formatted(mountPoint(node));
        slowing.put(
                node,
                BackgroundProcess.start(
                        List.of("bash", "-c", loop), directory, Map.of(), directory.resolve("slow-" + node + ".log")));
    }

    void unblock(int node) {
        BackgroundProcess backgroundProcess = slowing.remove(node);
        if (backgroundProcess != null) {
            backgroundProcess.close();
        }
        Shell.run("fsfreeze -u %s 2>/dev/null || true".formatted(mountPoint(node)));
    }

    private Path mountPoint(int node) {
        return directory.resolve(Leftovers.name("n" + node));
    }

    private Path image(int node) {
        return directory.resolve("n" + node + ".img");
    }

    private String removal() {
        var line = new StringBuilder();
        for (int node : nodes) {
            line.append("fsfreeze -u %1$s 2>/dev/null; umount -l %1$s 2>/dev/null; rmdir %1$s 2>/dev/null; rm -f %2$s; "
                    .formatted(mountPoint(node), image(node)));
        }
        return line + "true";
    }

    @Override
    public void close() {
        slowing.values().forEach(BackgroundProcess::close);
        slowing.clear();
        Shell.run("set +e; " + removal());
    }
}
