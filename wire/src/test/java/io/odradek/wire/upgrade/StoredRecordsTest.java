package io.odradek.wire.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.FeatureRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** That the forms are those of 0.5.0 is shown by StoredDataIT and UpgradeIT. */
final class StoredRecordsTest {
    /** One message for each choice in {@code message}. The names have the separators of the config forms. */
    private static List<Message> variants(Message.Builder message, boolean withValue) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.getRealContainingOneof() == null
                    && (withValue || !field.getName().equals("value"))) {
                message.setField(
                        field,
                        switch (field.getJavaType()) {
                            case INT -> 7;
                            case LONG -> -8L;
                            case STRING -> "a/b$c";
                            default ->
                                field.getMessageType().equals(Uuid.getDescriptor())
                                        ? Uuid.newBuilder()
                                                .setMost(-1)
                                                .setLeast(5)
                                                .build()
                                        : message.newBuilderForField(field).build();
                        });
            }
        }
        List<Message> all = new ArrayList<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean isEntry = !(message instanceof MetadataRecord.Builder)
                    || field.getNumber() > MetadataRecord.REQUIRED_FEATURE_FIELD_NUMBER;
            if (field.getRealContainingOneof() != null && isEntry) {
                variants(message.newBuilderForField(field), withValue)
                        .forEach(inner ->
                                all.add(message.clone().setField(field, inner).build()));
            }
        }
        return all.isEmpty() ? List.of(message.build()) : all;
    }

    private static MetadataRecord config(int type, String name, String key, String value) {
        return MetadataRecord.newBuilder()
                .setConfig(ConfigRecord.newBuilder()
                        .setResourceType(type)
                        .setResourceName(name)
                        .setKey(key)
                        .setValue(value))
                .build();
    }

    @Test
    void everyEntryAndItsRemovalIsAConfigAtLevel0AndComesBack() {
        for (boolean withValue : List.of(true, false)) {
            List<Message> entries = variants(MetadataRecord.newBuilder(), withValue);
            assertEquals(27, entries.size());
            for (Message message : entries) {
                var record = (MetadataRecord) message;
                MetadataRecord stored = StoredRecords.write(0, record);
                assertEquals(4, stored.getConfig().getResourceType());
                assertEquals(withValue, stored.getConfig().hasValue());
                assertEquals(record, StoredRecords.read(stored));
                assertEquals(record, StoredRecords.write(1, record));
            }
        }
    }

    @Test
    void aGroupMayHaveAnyName() {
        MetadataRecord group = config(32, "mirror/acls", "k", "v");
        assertEquals(config(4, "32/mirror/acls", "k", "v"), StoredRecords.write(0, group));
        assertEquals(group, StoredRecords.read(StoredRecords.write(0, group)));
        assertEquals(group, StoredRecords.read(group));
    }

    @Test
    void aMalformedEntryIsNotSkipped() {
        assertThrows(IllegalStateException.class, () -> StoredRecords.read(config(4, "iceberg/tables", "t", "?")));
    }

    @Test
    void thePreviousReleaseStopsAtARaisedLevel() {
        var level = FeatureRecord.newBuilder().setName(ClusterLevel.FEATURE).setLevel(1);
        List<MetadataRecord> batch =
                List.of(MetadataRecord.newBuilder().setFeature(level).build());
        assertTrue(StoredRecords.write(1, batch).getLast().hasRequiredFeature());
    }
}
