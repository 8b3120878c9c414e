package io.odradek.log.io;

import io.odradek.common.objectstore.ObjectKeys;
import io.odradek.common.objectstore.ObjectStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The contents of a {@link SimObjectStore}, for checkers and for damage from outside. Its methods are not requests:
 * they are not counted and never fail. Not thread-safe.
 */
public final class SimBucket {
    private final NavigableMap<String, byte[]> objects = new TreeMap<>();
    /** The size and CRC of every key that was ever sent, including failed PUTs and deleted objects. */
    private final Map<String, Long> fingerprints = new HashMap<>();

    private final Map<String, ObjectState> states = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private Consumer<String> deletionListener = _ -> {};
    private Consumer<String> storeListener = _ -> {};

    SimBucket() {}

    /** Returns the keys that begin with {@code prefix}, in ascending order. */
    public List<String> keys(String prefix) {
        return List.copyOf(under(prefix).keySet());
    }

    public boolean contains(String key) {
        return objects.containsKey(key);
    }

    /** Returns a read-only view of the object. */
    public Optional<ByteBuffer> read(String key) {
        return Optional.ofNullable(objects.get(key))
                .map(bytes -> ByteBuffer.wrap(bytes).asReadOnlyBuffer());
    }

    /** Returns the total size of the objects whose keys begin with {@code prefix}. */
    public long bytes(String prefix) {
        return under(prefix).values().stream().mapToLong(bytes -> bytes.length).sum();
    }

    /** Stores any content, such as a damaged object's original or another cluster's object. */
    public void write(String key, ByteBuffer content) {
        byte[] bytes = new byte[content.remaining()];
        content.duplicate().get(bytes);
        objects.put(key, bytes);
        states.remove(key);
    }

    public void remove(String key) {
        objects.remove(key);
        states.remove(key);
    }

    /** Changes how the store treats a stored object. The methods of this class still see it. */
    public void setState(String key, ObjectState state) {
        var _ = existing(key);
        states.put(key, state);
    }

    public Optional<ObjectState> stateOf(String key) {
        return Optional.ofNullable(states.get(key));
    }

    /** Returns every object in {@code state} to normal. */
    public void clear(ObjectState state) {
        states.values().removeIf(state::equals);
    }

    /** Flips one bit of a stored object; a second call with the same arguments repairs it. */
    public void flipBit(String key, int position) {
        byte[] bytes = existing(key).clone();
        bytes[position] ^= 1;
        objects.put(key, bytes);
    }

    public void truncate(String key, int size) {
        write(key, ByteBuffer.wrap(existing(key), 0, size));
    }

    /** Calls {@code listener} just before a DELETE removes an existing object. */
    public void onDelete(Consumer<String> listener) {
        deletionListener = listener;
    }

    /** Calls {@code listener} when a PUT takes effect. */
    public void onStore(Consumer<String> listener) {
        storeListener = listener;
    }

    /** Returns the breaches of the store's contract. Each was also thrown, but the caller may have caught it. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    void require(boolean condition, String violation, Object subject) {
        if (!condition) {
            violations.add(violation + ": " + subject);
            throw new AssertionError(violations.getLast());
        }
    }

    void checkKey(String key) {
        require(ObjectKeys.isKey(key), "Malformed key", key);
    }

    void checkPut(String key, byte[] content) {
        checkKey(key);
        var crc = new CRC32C();
        crc.update(content);
        long fingerprint = (long) content.length << 32 | crc.getValue();
        require(fingerprints.computeIfAbsent(key, _ -> fingerprint) == fingerprint, "Two contents for one key", key);
        require(under(key + "/").isEmpty(), "Key is a directory of another", key);
        for (int slash = key.indexOf('/'); slash >= 0; slash = key.indexOf('/', slash + 1)) {
            require(!objects.containsKey(key.substring(0, slash)), "Key is below another", key);
        }
    }

    void put(String key, byte[] content) {
        objects.put(key, content);
        states.remove(key);
        storeListener.accept(key);
    }

    void delete(String key) {
        if (objects.containsKey(key)) {
            deletionListener.accept(key);
            remove(key);
        }
    }

    ObjectStore.Page page(String prefix, String startAfter, int maxKeys) {
        var entries = new ArrayList<ObjectStore.Entry>();
        boolean fromPrefix = startAfter.compareTo(prefix) < 0;
        for (var object :
                objects.tailMap(fromPrefix ? prefix : startAfter, fromPrefix).entrySet()) {
            if (!object.getKey().startsWith(prefix)) {
                break;
            }
            if (states.get(object.getKey()) == ObjectState.UNLISTED) {
                continue;
            }
            if (entries.size() == maxKeys) {
                return new ObjectStore.Page(List.copyOf(entries), true);
            }
            entries.add(new ObjectStore.Entry(object.getKey(), object.getValue().length));
        }
        return new ObjectStore.Page(List.copyOf(entries), false);
    }

    List<String> directories(String directory) {
        return under(directory).keySet().stream()
                .filter(key -> key.indexOf('/', directory.length()) >= 0)
                .map(key -> key.substring(directory.length(), key.indexOf('/', directory.length())))
                .distinct()
                .sorted()
                .toList();
    }

    private Map<String, byte[]> under(String prefix) {
        return objects.subMap(prefix, prefix + Character.MAX_VALUE);
    }

    private byte[] existing(String key) {
        return Optional.ofNullable(objects.get(key)).orElseThrow(() -> new AssertionError("No object " + key));
    }
}
