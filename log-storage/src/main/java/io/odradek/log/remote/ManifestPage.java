package io.odradek.log.remote;

import io.odradek.common.objectstore.ObjectKeys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The root or a page of a manifest: adjacent objects and lower pages, in offset order. Immutable. */
public final class ManifestPage {
    private static final int MAGIC = 0x4f44524d; // ODRM
    private static final int NODE_BYTES_MIN = 1 + 2 + 2 + RangeSummary.BYTES + 3 * Integer.BYTES;
    private static final int NODE_HEAP_BYTES = 320;
    private static final int KEY_BYTES_MAX = 1024;

    private final List<ManifestNode> nodes;
    private final RangeSummary summary;

    ManifestPage(List<ManifestNode> nodes) {
        Frame.require(!nodes.isEmpty(), "a page is empty");
        this.nodes = List.copyOf(nodes);
        this.summary = nodes.stream()
                .map(ManifestNode::summary)
                .reduce(RangeSummary::followedBy)
                .orElseThrow();
    }

    /** Verifies that {@code bytes} are exactly the page that {@code ref} describes. */
    public static ManifestPage decode(ManifestRef ref, ByteBuffer bytes) {
        ManifestPage page = Frame.parse(ref.key(), MAGIC, bytes, ManifestPage::read);
        if (!page.refTo(ref.key(), bytes).equals(ref)) {
            throw Frame.corrupt(ref.key(), "it is not the page that its reference describes");
        }
        return page;
    }

    /** Verifies a root that a listing has found, and returns the reference that a head would have to it. */
    public static ManifestRef describe(String key, ByteBuffer bytes) {
        return Frame.parse(key, MAGIC, bytes, body -> read(body).refTo(key, bytes));
    }

    public List<ManifestNode> nodes() {
        return nodes;
    }

    /** An estimate, for a cache's budget. */
    public long heapBytes() {
        return nodes.stream()
                .mapToLong(node -> NODE_HEAP_BYTES + node.key().length())
                .sum();
    }

    RangeSummary summary() {
        return summary;
    }

    /** The index of the first node that ends after {@code offset}; the number of nodes if there is none. */
    int indexOf(long offset) {
        return Search.first(nodes.size(), i -> nodes.get(i).summary().endOffset() > offset);
    }

    ManifestRef refTo(String key, ByteBuffer encoded) {
        int height = 1 + nodes.stream().mapToInt(ManifestNode::height).max().orElseThrow();
        return new ManifestRef(
                key,
                encoded.remaining(),
                Frame.storedCrc(encoded),
                height,
                summary,
                nodes.getFirst().firstObject());
    }

    /** Each key is stored as the length of the prefix that it shares with the previous one, and the rest. */
    ByteBuffer encode() {
        long bytesMax = Integer.BYTES;
        for (ManifestNode node : nodes) {
            requireValidKey(node.key());
            bytesMax += NODE_BYTES_MIN + RangeSummary.BYTES + node.key().length();
        }
        ByteBuffer out = Frame.begin(MAGIC, bytesMax).putInt(nodes.size());
        byte[] previous = {};
        for (ManifestNode node : nodes) {
            byte[] key = node.key().getBytes(StandardCharsets.US_ASCII);
            int shared = Math.max(0, Arrays.mismatch(previous, key));
            out.put((byte) node.height()).putShort((short) shared).putShort((short) (key.length - shared));
            out.put(key, shared, key.length - shared);
            node.summary().writeTo(out);
            switch (node) {
                case ObjectEntry object ->
                    out.putInt(object.producersSize())
                            .putInt(object.footerSize())
                            .putInt(object.footerCrc());
                case ManifestRef page ->
                    page.firstObject().writeTo(out.putInt(page.size()).putInt(page.crc()));
            }
            previous = key;
        }
        return Frame.finish(out);
    }

    private static ManifestPage read(ByteBuffer in) {
        List<ManifestNode> nodes = new ArrayList<>();
        byte[] name = new byte[KEY_BYTES_MAX];
        int nameLength = 0;
        for (int left = Frame.count(in, NODE_BYTES_MIN); left > 0; left--) {
            int height = in.get();
            int shared = Short.toUnsignedInt(in.getShort());
            int rest = Short.toUnsignedInt(in.getShort());
            Frame.require(shared <= nameLength && shared + rest <= KEY_BYTES_MAX, "a key has an invalid length");
            in.get(name, shared, rest);
            nameLength = shared + rest;
            String key = new String(name, 0, nameLength, StandardCharsets.US_ASCII);
            requireValidKey(key);
            Frame.require(height < ManifestRef.MAX_HEIGHT, "it is too high");
            RangeSummary summary = RangeSummary.readFrom(in);
            nodes.add(
                    height == 0
                            ? new ObjectEntry(key, summary, in.getInt(), in.getInt(), in.getInt())
                            : new ManifestRef(
                                    key, in.getInt(), in.getInt(), height, summary, RangeSummary.readFrom(in)));
        }
        return new ManifestPage(nodes);
    }

    private static void requireValidKey(String key) {
        Frame.require(key.length() <= KEY_BYTES_MAX && ObjectKeys.isKey(key), "a key is malformed");
    }
}
