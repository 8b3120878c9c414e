package io.odradek.schemas.client;

import io.odradek.common.schemas.client.SchemaClientException;
import io.odradek.common.schemas.client.SchemaClientException.Kind;
import io.odradek.common.schemas.client.SchemaLink;
import io.odradek.common.schemas.client.SchemaSource;
import io.odradek.common.schemas.client.SchemaVersion;
import io.odradek.schemas.format.InvalidSchemaException;
import io.odradek.schemas.format.MessageText;
import io.odradek.schemas.format.ParseMode;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.ResolvedReference;
import io.odradek.schemas.format.SchemaFormat;
import io.odradek.schemas.format.SchemaLimits;
import io.odradek.schemas.format.SchemaType;
import io.odradek.schemas.format.builtin.SchemaFormats;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Fetches a schema's references, direct or not, and parses it with them. Thread-safe. */
final class SchemaLinker {
    private static final int NAME_CHARS_MAX = 200;

    /** @param chars the length of the text and its references */
    record Linked(ParsedSchema parsed, int chars) {}

    private record Visit(@Nullable ResolvedReference resolved, String subject, Iterator<SchemaLink> remaining) {}

    private final BiFunction<String, Integer, SchemaVersion> versions;
    private final SchemaLimits limits;
    private final Map<SchemaType, SchemaFormat> formats = new ConcurrentHashMap<>();

    SchemaLinker(BiFunction<String, Integer, SchemaVersion> versions, SchemaLimits limits) {
        this.versions = versions;
        this.limits = limits;
    }

    /** @param subject selects the context of the references */
    Linked link(String subject, SchemaSource schema) {
        SchemaFormat format = formats.computeIfAbsent(type(schema), type -> SchemaFormats.of(type, limits));
        List<ResolvedReference> references = resolve(subject, schema);
        int chars = references.stream().mapToInt(each -> each.text().length()).sum();
        try {
            return new Linked(
                    format.parse(schema.text(), references, ParseMode.STORED),
                    chars + schema.text().length());
        } catch (InvalidSchemaException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    /** As in the registry, the schema's own reference wins over an indirect one of the same name, and otherwise the first. */
    private List<ResolvedReference> resolve(String subject, SchemaSource schema) {
        Map<String, SchemaLink> direct = new HashMap<>();
        schema.references().forEach(link -> direct.putIfAbsent(link.name(), link));
        List<ResolvedReference> resolved = new ArrayList<>();
        Set<String> names = new HashSet<>();
        long chars = schema.text().length();
        Deque<Visit> path = new ArrayDeque<>();
        path.push(new Visit(null, subject, schema.references().iterator()));
        while (!path.isEmpty()) {
            Visit visit = path.element();
            if (!visit.remaining.hasNext()) {
                path.pop();
                if (visit.resolved != null) {
                    resolved.add(visit.resolved);
                }
                continue;
            }
            SchemaLink link = visit.remaining.next();
            if (!names.add(link.name())) {
                continue;
            }
            if (names.size() > limits.referencesMax() || chars > limits.totalCharsMax()) {
                throw invalid("it has more than %d references, or more than %d characters with them"
                        .formatted(limits.referencesMax(), limits.totalCharsMax()));
            }
            SchemaLink own = direct.get(link.name());
            String target = own != null ? own.subjectFrom(subject) : link.subjectFrom(visit.subject);
            SchemaSource found = fetch(target, own != null ? own : link);
            chars += found.text().length();
            path.push(new Visit(
                    new ResolvedReference(link.name(), found.text()),
                    target,
                    found.references().iterator()));
        }
        return resolved;
    }

    private SchemaSource fetch(String subject, SchemaLink link) {
        try {
            return versions.apply(subject, link.version()).source();
        } catch (SchemaClientException e) {
            throw e.within("reference " + MessageText.oneLine(link.name(), NAME_CHARS_MAX));
        }
    }

    private static SchemaType type(SchemaSource schema) {
        try {
            return SchemaType.valueOf(schema.type());
        } catch (IllegalArgumentException _) {
            throw invalid("its type " + MessageText.oneLine(schema.type(), NAME_CHARS_MAX) + " is not supported");
        }
    }

    private static SchemaClientException invalid(String reason) {
        return new SchemaClientException(Kind.INVALID, "the schema cannot be parsed: " + reason);
    }
}
