package io.odradek.sim.check;

import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.io.SimBucket;
import io.odradek.log.remote.Footer;
import io.odradek.log.remote.ManifestNode;
import io.odradek.log.remote.ManifestPage;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.sim.check.ClusterChecker.Violation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads remote logs straight from the bucket, for the checkers. It shares only the decoders with the brokers: no cache,
 * cursor or search. A missing or corrupt object is a {@link Violation}.
 */
public record BucketInspector(SimBucket bucket) {

    /** The root, the pages and the objects of a manifest; the objects are in offset order. */
    public List<ManifestNode> nodes(ManifestRef manifest) {
        List<ManifestNode> nodes = new ArrayList<>();
        if (!manifest.isEmpty()) {
            collect(manifest, nodes);
        }
        return nodes;
    }

    private void collect(ManifestNode node, List<ManifestNode> into) {
        into.add(node);
        if (node instanceof ManifestRef page) {
            children(page).forEach(child -> collect(child, into));
        }
    }

    public List<ManifestNode> children(ManifestRef page) {
        return decode(page.key(), bytes -> ManifestPage.decode(page, bytes)).nodes();
    }

    public List<ObjectEntry> objects(ManifestRef manifest) {
        return nodes(manifest).stream()
                .filter(ObjectEntry.class::isInstance)
                .map(ObjectEntry.class::cast)
                .toList();
    }

    public Footer footer(ObjectEntry object) {
        return decode(
                object.key(),
                bytes -> Footer.decode(object, bytes.slice((int) object.footerPosition(), object.footerSize())));
    }

    /** A copy of the object's record batches. */
    public ByteBuffer batches(ObjectEntry object) {
        int size = (int) object.summary().bytes();
        return decode(
                object.key(),
                bytes -> ByteBuffer.allocate(size).put(bytes.slice(0, size)).flip());
    }

    /** The keys below the cluster's topics that no head of {@code image} refers to. */
    public List<String> orphans(ClusterImage image) {
        if (image.tiering().storeId().isEmpty()) {
            return List.of();
        }
        Set<String> referenced = new HashSet<>();
        image.tiering().heads().values().stream()
                .flatMap(heads -> heads.values().stream())
                .forEach(head -> nodes(head.manifest()).forEach(node -> referenced.add(node.key())));
        return bucket.keys(BucketLayout.of(image).root() + "topics/").stream()
                .filter(key -> !referenced.contains(key))
                .toList();
    }

    private <T> T decode(String key, Function<ByteBuffer, T> decoder) {
        ByteBuffer bytes = bucket.read(key)
                .orElseThrow(() -> new Violation(BucketInspector.class, "a head refers to the missing object " + key));
        try {
            return decoder.apply(bytes);
        } catch (ObjectStoreException | IndexOutOfBoundsException e) {
            throw new Violation(BucketInspector.class, "a head refers to the corrupt object " + key + ": " + e);
        }
    }
}
