package io.odradek.tools.restore;

import com.google.protobuf.Parser;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.backup.BackupFormat;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupIndex;
import io.odradek.wire.control.backup.BackupPart;
import io.odradek.wire.control.backup.BackupPartRef;
import io.odradek.wire.control.backup.SchemaRecords;
import io.odradek.wire.upgrade.StoredRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds and reads the backups in a bucket. Blocks. */
record BackupCatalog(ObjectStore store) {

    private static final int CLUSTER_ID_CHARS_MAX = 100;

    /** The clusters' directories, each with a final slash, and their backups, the newest first. None is without a backup. */
    SortedMap<String, List<BackupKey>> clusters() {
        SortedMap<String, List<BackupKey>> clusters = new TreeMap<>();
        for (String root : directories("")) {
            List<BackupKey> backups = backups(root);
            if (!backups.isEmpty()) {
                clusters.put(root, backups);
            }
        }
        return clusters;
    }

    /** The newest first. */
    List<BackupKey> backups(String root) {
        List<BackupKey> backups = new ArrayList<>();
        String after = "";
        while (true) {
            ObjectStore.Page page = store.list(root + "backups/", after).join();
            page.entries()
                    .forEach(entry -> BackupKey.parse(entry.key())
                            .filter(BackupKey::isIndex)
                            .ifPresent(backups::add));
            if (!page.truncated()) {
                return backups.reversed();
            }
            after = page.entries().getLast().key();
        }
    }

    /** With their paths and final slashes. */
    List<String> directories(String parent) {
        return store.listDirectories(parent).join().stream()
                .map(name -> parent + name + "/")
                .toList();
    }

    /** The backups of the cluster that {@code source} names, or of the only one if it is empty. */
    List<BackupKey> backupsOf(String source) {
        SortedMap<String, List<BackupKey>> clusters = clusters();
        if (clusters.isEmpty()) {
            throw new CommandException("%s has no backup: check remote.log.storage.url, including its prefix."
                    .formatted(store.location()));
        }
        String name = name(source);
        List<String> matching = clusters.containsKey(name + "/")
                ? List.of(name + "/")
                : clusters.keySet().stream()
                        .filter(root -> name.isEmpty() || isOfCluster(root, name))
                        .toList();
        if (matching.size() != 1) {
            throw new CommandException(
                    "%s has backups of the clusters %s: choose one with --source. --list shows their times."
                            .formatted(
                                    store.location(),
                                    clusters.keySet().stream()
                                            .map(BackupCatalog::name)
                                            .toList()));
        }
        return Objects.requireNonNull(clusters.get(matching.getFirst()));
    }

    /** A cluster id may contain hyphens, unlike the store id after it, so "prod" must not select "prod-eu". */
    static boolean isOfCluster(String root, String clusterId) {
        return root.substring(0, root.lastIndexOf('-') + 1).equals(directoryPrefix(clusterId));
    }

    /** What precedes the store id in a cluster's directory, as its brokers derive it. */
    static String directoryPrefix(String clusterId) {
        String safe = clusterId.replaceAll("[^A-Za-z0-9_-]", "_");
        return safe.substring(0, Math.min(safe.length(), CLUSTER_ID_CHARS_MAX)) + "-";
    }

    /** The name of a cluster's directory, from its key prefix or as a user has typed it. */
    static String name(String root) {
        return root.strip().replaceFirst("/$", "");
    }

    BackupIndex index(BackupKey key) {
        BackupIndex index = decode(key.toString(), get(key.toString()), BackupIndex.parser());
        if (!key.directory().equals(index.getRoot() + "backups/") || key.id() != index.getId()) {
            throw corrupt(key.toString(), "it is a backup of " + name(index.getRoot()) + " that was moved or renamed");
        }
        try {
            return index.toBuilder()
                    .clearRecords()
                    .addAllRecords(StoredRecords.read(index.getRecordsList()))
                    .build();
        } catch (IllegalStateException e) {
            throw corrupt(key.toString(), String.valueOf(e.getMessage()));
        }
    }

    /** The cluster's newest index that can be read; one with empty fields if there is none. */
    BackupIndex newest(String root) {
        for (BackupKey key : backups(root)) {
            try {
                return index(key);
            } catch (CompletionException | ObjectStoreException e) {
                if (!ObjectStoreException.of(e).isDamage()) {
                    throw e;
                }
            }
        }
        return BackupIndex.getDefaultInstance();
    }

    /** @param losses receives the parts that are missing or corrupt */
    List<BackupPart> parts(BackupIndex index, List<String> losses) {
        return readAll(index.getPartsList(), BackupPart.parser(), "some groups' offsets", losses)
                .toList();
    }

    List<SchemaRecords.Record> schemas(BackupIndex index, List<String> losses) {
        return readAll(index.getSchemasList(), SchemaRecords.parser(), "some or all schemas", losses)
                .flatMap(object -> object.getRecordsList().stream())
                .toList();
    }

    private <M> Stream<M> readAll(List<BackupPartRef> refs, Parser<M> parser, String content, List<String> losses) {
        return refs.stream().flatMap(ref -> {
            try {
                return Stream.of(read(ref, parser));
            } catch (CompletionException | ObjectStoreException e) {
                ObjectStoreException failure = ObjectStoreException.of(e);
                if (!failure.isDamage()) {
                    throw failure;
                }
                losses.add(content + ": " + failure.getMessage());
                return Stream.empty();
            }
        });
    }

    static BackupKey find(List<BackupKey> backups, long id) {
        return backups.stream()
                .filter(key -> key.id() == id)
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "The cluster has no backup %d; it has %s. A running cluster deletes its old backups."
                                .formatted(
                                        id, backups.stream().map(BackupKey::id).toList())));
    }

    private <M> M read(BackupPartRef ref, Parser<M> parser) {
        ByteBuffer bytes = get(ref.getPath());
        M message = decode(ref.getPath(), bytes, parser);
        if (BackupFormat.checksum(bytes) != ref.getChecksum()) {
            throw corrupt(ref.getPath(), "it belongs to another backup");
        }
        return message;
    }

    /** Whether any key under the prefix matches. */
    boolean hasKey(String prefix, Predicate<String> wanted) {
        String after = "";
        while (true) {
            ObjectStore.Page page = store.list(prefix, after).join();
            boolean found = page.entries().stream().anyMatch(entry -> wanted.test(entry.key()));
            if (found || !page.truncated()) {
                return found;
            }
            after = page.entries().getLast().key();
        }
    }

    boolean hasMarker(String root) {
        return !store.list(marker(root), "").join().entries().isEmpty();
    }

    /** The object by which a cluster's brokers recognize their bucket. */
    static String marker(String root) {
        return root + "cluster.json";
    }

    /** The marker of the cluster that has written {@code key}. */
    static String markerFor(String key) {
        return marker(key.substring(0, key.indexOf('/') + 1));
    }

    private ByteBuffer get(String key) {
        return store.getAll(key, BackupFormat.MAX_BYTES).join();
    }

    private static <M> M decode(String key, ByteBuffer bytes, Parser<M> parser) {
        try {
            return BackupFormat.decode(bytes, parser);
        } catch (IllegalArgumentException e) {
            throw corrupt(key, String.valueOf(e.getMessage()));
        }
    }

    private static ObjectStoreException corrupt(String key, String reason) {
        return new ObjectStoreException(ObjectStoreException.Kind.CORRUPT, key + " cannot be read: " + reason + ".");
    }
}
