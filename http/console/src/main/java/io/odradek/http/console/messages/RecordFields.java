package io.odradek.http.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.common.schemas.client.SchemaPart;
import io.odradek.http.console.fields.FieldDocument;
import io.odradek.http.console.fields.FieldPath;
import io.odradek.http.console.fields.FieldSource;
import io.odradek.http.console.fields.FieldSyntax;
import io.odradek.http.console.http.RequestParams;
import io.odradek.log.batch.LogRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Applies a search's {@code filter} expression and {@code columns} to decoded records. Confined to one request. */
final class RecordFields {
    /** As for records with a schema. The text is copied to the heap. */
    private static final int BYTES_MAX = 4 << 20;

    private static final int CELL_CHARS = 256;

    private final RecordDecoder decoder;
    private final Predicate<FieldSource> filter;
    private final List<FieldPath> columns;
    private @Nullable String firstProblem;

    RecordFields(RequestParams params, RecordDecoder decoder) {
        this.decoder = decoder;
        this.filter = FieldSyntax.filter(params.exact("filter"));
        this.columns = FieldSyntax.columns(params.exact("columns"));
    }

    boolean matches(LogRecord record) {
        return filter.test(source(record));
    }

    List<String> titles() {
        return columns.stream().map(FieldPath::title).toList();
    }

    /** The text of each column, which keeps all 64 bits of a number; null for a missing field. */
    List<@Nullable String> cells(LogRecord record) {
        FieldSource source = source(record);
        List<@Nullable String> cells = new ArrayList<>();
        for (FieldPath path : columns) {
            var cell = new StringJoiner(", ");
            boolean[] found = {false};
            boolean cut = source.document(path).anyMatch(path, false, value -> {
                found[0] = true;
                String text = value.text();
                return cell.add(text.substring(0, Math.min(text.length(), CELL_CHARS + 1)))
                                .length()
                        > CELL_CHARS;
            });
            cells.add(cut ? cell.toString().substring(0, CELL_CHARS) + "…" : found[0] ? cell.toString() : null);
        }
        return cells;
    }

    /** The first record whose fields could not be looked up; a search may have missed matches in such records. */
    Optional<String> problem() {
        return Optional.ofNullable(firstProblem);
    }

    /** Decodes the key and the value at most once, and only if a path needs them. */
    private FieldSource source(LogRecord record) {
        Map<SchemaPart, FieldDocument> documents = new EnumMap<>(SchemaPart.class);
        return path -> {
            FieldDocument document = documents.computeIfAbsent(
                    path.part(),
                    part -> part == SchemaPart.KEY
                            ? document(record.key(), decoder.key(record))
                            : document(record.value(), decoder.value(record)));
            String problem = document.problem(path);
            if (problem != null && firstProblem == null) {
                firstProblem = "the %s at offset %d %s".formatted(path.part().label(), record.offset(), problem);
            }
            return document;
        };
    }

    private static FieldDocument document(@Nullable ByteBuffer bytes, Decoded decoded) {
        if (bytes == null) {
            return FieldDocument.NULL;
        }
        if (decoded.text() != null) {
            return decoded.schema() == null
                    ? FieldDocument.ofText(decoded.text())
                    : FieldDocument.ofJson(
                            decoded.text(),
                            decoded.unions(),
                            decoded.schema().type().equals("PROTOBUF"));
        }
        if (decoded.problem() != null) {
            return FieldDocument.unreadable("is not decoded (" + decoded.problem() + ")");
        }
        if (bytes.remaining() > BYTES_MAX) {
            return FieldDocument.unreadable("is larger than %d MiB".formatted(BYTES_MAX >> 20));
        }
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        return FieldDocument.ofText(new String(copy, UTF_8));
    }
}
