package io.odradek.sim.plant;

import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.remote.RemoteKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An object store after whose responses a broker deletes something too early. */
final class BuggyStore implements ObjectStore {

    /** What the broker does wrong. */
    enum Flaw {
        /** A sweep takes every key of a later generation for garbage. */
        SWEEPS_COMMITTABLE_KEYS,
        /** The root of the current head is deleted as soon as the next one is stored. */
        DELETES_OLD_ROOT,
        /** Local segments are deleted as soon as a root that covers them is stored. */
        DELETES_LOCAL_SEGMENTS
    }

    private final ObjectStore real;
    private final Supplier<@Nullable BrokerCore> broker;
    private final Flaw flaw;

    BuggyStore(ObjectStore real, Supplier<@Nullable BrokerCore> broker, Flaw flaw) {
        this.real = real;
        this.broker = broker;
        this.flaw = flaw;
    }

    @Override
    public CompletableFuture<Void> put(String key, List<ByteBuffer> content) {
        return real.put(key, content)
                .thenRun(() -> RemoteKey.parse(key)
                        .filter(stored -> stored.kind() == RemoteKey.Kind.ROOT)
                        .ifPresent(
                                root -> withReplica(root.directory(), (replica, head) -> onRoot(root, replica, head))));
    }

    private void onRoot(RemoteKey root, PartitionAccess replica, RemoteLogHead head) {
        if (flaw == Flaw.DELETES_OLD_ROOT && !head.manifest().isEmpty()) {
            var _ = real.delete(List.of(head.manifest().key()));
        } else if (flaw == Flaw.DELETES_LOCAL_SEGMENTS && replica.replica().isLeader()) {
            try {
                replica.log().advanceLogStart(root.offset(), 0).run();
            } catch (IOException _) {
                // An injected disk fault, which the broker meets by itself.
            }
        }
    }

    @Override
    public CompletableFuture<Page> list(String prefix, String startAfter) {
        return real.list(prefix, startAfter).thenApply(page -> {
            if (flaw == Flaw.SWEEPS_COMMITTABLE_KEYS) {
                withReplica(prefix, (_, head) -> sweep(page, head));
            }
            return page;
        });
    }

    private void sweep(Page page, RemoteLogHead head) {
        List<String> keys = page.entries().stream()
                .map(Entry::key)
                .filter(key -> RemoteKey.parse(key)
                        .filter(listed -> listed.generation() > head.generation())
                        .isPresent())
                .toList();
        if (!keys.isEmpty()) {
            var _ = real.delete(keys);
        }
    }

    /** Runs {@code action} for this broker's replica whose head has the directory. */
    private void withReplica(String directory, BiConsumer<PartitionAccess, RemoteLogHead> action) {
        BrokerCore running = broker.get();
        for (int i = 0; running != null && i < running.replicas().shards().count(); i++) {
            for (PartitionAccess replica : running.replicas().replicas(i).all()) {
                PartitionTier tier = replica.tier();
                RemoteLogHead head = tier == null ? null : tier.head();
                if (head != null && head.directory().equals(directory)) {
                    action.accept(replica, head);
                }
            }
        }
    }

    @Override
    public CompletableFuture<ByteBuffer> get(String key, long position, int length) {
        return real.get(key, position, length);
    }

    @Override
    public CompletableFuture<ByteBuffer> getAll(String key, int maxLength) {
        return real.getAll(key, maxLength);
    }

    @Override
    public CompletableFuture<List<String>> listDirectories(String directory) {
        return real.listDirectories(directory);
    }

    @Override
    public CompletableFuture<Void> delete(List<String> keys) {
        return real.delete(keys);
    }

    @Override
    public String location() {
        return real.location();
    }

    @Override
    public void close() {
        real.close();
    }
}
