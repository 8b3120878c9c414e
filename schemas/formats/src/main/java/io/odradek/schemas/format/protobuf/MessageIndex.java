package io.odradek.schemas.format.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.odradek.schemas.format.MessagePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Finds the messages of a schema and its imports, and builds their layouts on first use. Thread-safe. */
final class MessageIndex {
    private final List<Descriptor> topLevel;
    private final Map<String, Descriptor> byName = new HashMap<>();
    private final Map<Descriptor, MessageLayout> layouts = new ConcurrentHashMap<>();

    MessageIndex(LinkedFile file) {
        topLevel = file.descriptor().getMessageTypes();
        file.imports().forEach(this::addNames);
        addNames(file.descriptor());
    }

    private void addNames(FileDescriptor file) {
        LinkedFile.messages(file).forEach(type -> byName.put(type.getFullName(), type));
    }

    MessageLayout layout(Descriptor type) {
        MessageLayout layout = layouts.get(type);
        return layout != null ? layout : layouts.computeIfAbsent(type, _ -> new MessageLayout(type, this));
    }

    @Nullable
    MessageLayout named(String fullName) {
        Descriptor type = byName.get(fullName);
        return type == null ? null : layout(type);
    }

    /**
     * The message at a record's path. Indexes count map entries, as in a descriptor. An index that points at an entry
     * comes from a client that has not counted them, and is read that way.
     */
    @Nullable
    MessageLayout at(MessagePath path) {
        List<Descriptor> candidates = topLevel;
        Descriptor type = null;
        for (int index : path.indexes()) {
            if (type != null) {
                candidates = type.getNestedTypes();
            }
            if (index >= candidates.size()) {
                return null;
            }
            if (type != null && MapFields.isEntry(candidates.get(index))) {
                candidates = layout(type).nestedWithoutEntries();
                if (index >= candidates.size()) {
                    return null;
                }
            }
            type = candidates.get(index);
        }
        return type == null ? null : layout(type);
    }

    /** The message at the path of a client that never counts map entries, as Confluent's JavaScript client. */
    @Nullable
    MessageLayout atSkippingEntries(MessagePath path) {
        MessageLayout type = null;
        for (int index : path.indexes()) {
            List<Descriptor> candidates = type == null ? topLevel : type.nestedWithoutEntries();
            if (index >= candidates.size()) {
                return null;
            }
            type = layout(candidates.get(index));
        }
        return type;
    }
}
