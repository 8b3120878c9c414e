package io.odradek.tools.console;

import io.odradek.common.schemas.client.PayloadEncoder;
import io.odradek.common.schemas.client.SchemaClient;
import io.odradek.common.schemas.client.SchemaClientException;
import io.odradek.common.schemas.client.SchemaLink;
import io.odradek.common.schemas.client.SchemaPart;
import io.odradek.common.schemas.client.SchemaSource;
import io.odradek.common.schemas.client.SchemaVersion;
import io.odradek.common.text.TextFile;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Json;
import io.odradek.tools.schemas.RegistryProperties;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds or registers the schema that the reader properties give for a topic's keys or values. */
record SchemaSelector(
        SchemaClient client, SchemaFormatName format, String topic, SchemaPart part, Map<String, String> properties) {
    private static final int FILE_BYTES_MAX = 4 << 20;

    /** Whether the properties name a schema for this part. */
    boolean isGiven() {
        return !sources().isEmpty() || usesLatest();
    }

    PayloadEncoder encoder() {
        try {
            SchemaVersion schema = select();
            if (!schema.source().type().equals(format.name())) {
                throw new CommandException("The %s schema, id %d, has the type %.40s, but this command writes %s"
                        .formatted(part.label(), schema.id(), schema.source().type(), format));
            }
            return client.encoder(schema, recordName());
        } catch (SchemaClientException e) {
            throw e.within("Failed to use the " + part.label() + " schema");
        }
    }

    private SchemaVersion select() {
        if (sources().size() > 1) {
            throw new CommandException("Set only one of " + String.join(" and ", sources()));
        }
        if (!isGiven()) {
            throw new CommandException(
                    "The %1$s has no schema: set the property %1$s.schema, %1$s.schema.file or %1$s.schema.id, or use.latest.version=true"
                            .formatted(part.label()));
        }
        if (!get("schema.id").isEmpty()) {
            return client.byId(id(), part.subject(topic));
        }
        if (sources().isEmpty()) {
            return client.version(subject(null), SchemaClient.LATEST);
        }
        var source = new SchemaSource(format.name(), get("schema").isEmpty() ? file() : get("schema"), references());
        boolean normalize = RegistryProperties.flag(properties, "normalize.schemas", false);
        boolean register = RegistryProperties.flag(
                properties, "auto.register.schemas", RegistryProperties.flag(properties, "auto.register", true));
        String subject = subject(source);
        if (register) {
            return client.register(subject, source, normalize);
        }
        return usesLatest() ? client.version(subject, SchemaClient.LATEST) : client.lookUp(subject, source, normalize);
    }

    private String subject(@Nullable SchemaSource source) {
        String strategy = get("subject.name.strategy");
        return switch (strategy.substring(strategy.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
            case "", "topicnamestrategy" -> part.subject(topic);
            case "recordnamestrategy" -> requireRecordName(source);
            case "topicrecordnamestrategy" -> topic + "-" + requireRecordName(source);
            default ->
                throw new CommandException(key("subject.name.strategy")
                        + " must be TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy");
        };
    }

    private String requireRecordName(@Nullable SchemaSource source) {
        String given = recordName();
        if (given != null) {
            return given;
        }
        List<String> names = source == null ? List.of() : client.recordNames(part.subject(topic), source);
        if (names.isEmpty()) {
            throw new CommandException("%s needs the name of the record's type: give a schema that has one, or set %s"
                    .formatted(key("subject.name.strategy"), key("schema.full.name")));
        }
        return names.getFirst();
    }

    private @Nullable String recordName() {
        String name = get("schema.full.name");
        return name.isEmpty() ? null : name;
    }

    private int id() {
        try {
            return Integer.parseInt(get("schema.id"));
        } catch (NumberFormatException _) {
            throw new CommandException(
                    "%s must be a number, not '%.40s'".formatted(key("schema.id"), get("schema.id")));
        }
    }

    private String file() {
        String name = get("schema.file");
        try (InputStream in = Files.newInputStream(Path.of(name))) {
            byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
            if (bytes.length > FILE_BYTES_MAX) {
                throw new IOException("it is larger than " + (FILE_BYTES_MAX >> 20) + " MiB");
            }
            return TextFile.decode(ByteBuffer.wrap(bytes));
        } catch (IOException e) {
            String reason = e instanceof NoSuchFileException ? "it does not exist" : e.getMessage();
            throw new CommandException("%s: %s cannot be read: %s".formatted(key("schema.file"), name, reason), e);
        }
    }

    private List<SchemaLink> references() {
        if (get("refs").isEmpty()) {
            return List.of();
        }
        try {
            if (Json.parse(get("refs")) instanceof List<?> entries) {
                return entries.stream().map(SchemaSelector::reference).toList();
            }
            throw new CommandException("it is not a list");
        } catch (CommandException e) {
            throw new CommandException(
                    "%s must be like [{\"name\":\"N\",\"subject\":\"S\",\"version\":1}]: %s"
                            .formatted(key("refs"), e.getMessage()),
                    e);
        }
    }

    private static SchemaLink reference(@Nullable Object entry) {
        if (entry instanceof Map<?, ?> fields
                && fields.get("name") instanceof String name
                && fields.get("subject") instanceof String subject
                && fields.get("version") instanceof Long version
                && version == version.intValue()) {
            return new SchemaLink(name, subject, version.intValue());
        }
        throw new CommandException("an entry lacks its name, subject or version");
    }

    private List<String> sources() {
        return Stream.of("schema", "schema.file", "schema.id")
                .filter(name -> !get(name).isEmpty())
                .map(this::key)
                .toList();
    }

    private boolean usesLatest() {
        return RegistryProperties.flag(properties, "use.latest.version", false);
    }

    private String key(String name) {
        return part.label() + "." + name;
    }

    private String get(String name) {
        return properties.getOrDefault(key(name), "").strip();
    }
}
