package io.odradek.tools.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import io.odradek.log.remote.ManifestRef;
import io.odradek.wire.control.metadata.Answered;
import io.odradek.wire.control.metadata.BatchCause;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.tiering.RemoteLogHeadRecord;
import io.odradek.wire.offline.MetadataFiles.Frame;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests how the records and batches of Odradek's metadata log are printed. */
final class MetadataDumpTest {
    private static final MetadataSecrets SECRETS = new MetadataSecrets("num.io.threads"::equals);
    private static final MetadataRecordJson JSON = new MetadataRecordJson(new ProtobufJson(SECRETS));
    private static final Frame FRAME = new Frame(7, 2, 24, 100, 99);

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final DumpProblems problems = new DumpProblems(new PrintWriter(out), new PrintWriter(err));

    private static MetadataRecord record(String text) throws TextFormat.ParseException {
        return TextFormat.parse(text, MetadataRecord.class);
    }

    /** Records are given in protobuf's text format, and JSON with single quotes. */
    private static void assertPayload(String type, String data, String record) throws TextFormat.ParseException {
        assertEquals(
                "{'type':'%s','version':0,'data':%s}".formatted(type, data).replace('\'', '"'),
                JSON.payload(record(record)));
    }

    private List<String> dump(ByteBuffer batch, boolean bare) {
        out.getBuffer().setLength(0);
        new MetadataDump(Path.of("1.raftlog"), new PrintWriter(out), problems, bare, SECRETS).batch(FRAME, batch);
        return out.toString().lines().toList();
    }

    @Test
    void theHeadOfARemoteLogIsDecoded() {
        var head = RemoteLogHeadRecord.newBuilder()
                .setDirectory("d/")
                .setManifest(ByteString.copyFrom(ManifestRef.empty(42, 3).toBytes()));
        MetadataRecord.Builder record = MetadataRecord.newBuilder();
        record.getTieringBuilder().getHeadBuilder().setValue(head);
        String payload = new MetadataRecordJson(new ProtobufJson(SECRETS)).payload(record.build());
        assertTrue(payload.contains("\"directory\":\"d/\"") && payload.contains("\"endOffset\":42"), payload);
    }

    @Test
    void aMirrorsPasswordIsHidden() {
        MetadataRecord.Builder record = MetadataRecord.newBuilder();
        record.getMirrorBuilder()
                .getSecretsBuilder()
                .setName("m")
                .getValueBuilder()
                .putConfigs("sasl.jaas.config", "hunter2");
        String payload = new MetadataRecordJson(new ProtobufJson(SECRETS)).payload(record.build());
        assertTrue(payload.contains("sasl.jaas.config") && !payload.contains("hunter2"), payload);
    }

    @Test
    void everyFieldThatMayHoldASecretIsClassified() {
        Set<Descriptor> types = new HashSet<>();
        addWithFieldTypes(MetadataBatch.getDescriptor(), types);
        Set<String> suspects = new TreeSet<>();
        types.forEach(type -> type.getFields().stream()
                .filter(MetadataSecrets::mayBeSecret)
                .forEach(field -> suspects.add(MetadataSecrets.name(field))));
        Set<String> classified = new TreeSet<>(MetadataSecrets.SECRET);
        MetadataSecrets.PUBLIC.forEach(name -> assertTrue(classified.add(name), name));
        assertEquals(classified, suspects, "list each of these fields in MetadataSecrets.SECRET or PUBLIC");
    }

    private static void addWithFieldTypes(Descriptor type, Set<Descriptor> types) {
        if (types.add(type)) {
            type.getFields().stream()
                    .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                    .forEach(field -> addWithFieldTypes(field.getMessageType(), types));
        }
    }

    @Test
    void everyRecordTypeIsPrintedUnderItsOwnName() {
        Set<String> names = new HashSet<>();
        for (FieldDescriptor field : MetadataRecord.getDescriptor().getFields()) {
            MetadataRecord.Builder record = MetadataRecord.newBuilder();
            record.setField(field, record.newBuilderForField(field).build());
            String type = JSON.payload(record.build()).replaceFirst("\\{\"type\":\"(\\w+)\".*", "$1");
            assertTrue(type.endsWith("_RECORD") && !type.startsWith("UNKNOWN") && names.add(type), type);
        }
    }

    @Test
    void recordsHaveApachesTypesAndFieldNames() throws Exception {
        assertPayload(
                "TOPIC_RECORD",
                "{'name':'a','topicId':'AAAAAAAAAAAAAAAAAAAAAQ'}",
                "topic {name: 'a' topic_id {least: 1}}");
        assertPayload("FEATURE_LEVEL_RECORD", "{'name':'f','featureLevel':3}", "feature {name: 'f' level: 3}");
        assertPayload(
                "PARTITION_CHANGE_RECORD",
                "{'partitionId':0,'isr':[],'leader':-1,'leaderEpochBump':false}",
                "partition_change {isr {} leader: -1}");
        assertPayload(
                "BROKER_REGISTRATION_CHANGE_RECORD",
                "{'brokerId':2,'brokerEpoch':5,'fenced':-1}",
                "broker_change {broker_id: 2 broker_epoch: 5 fenced: false}");
        assertPayload(
                "CLIENT_QUOTA_RECORD",
                "{'entity':[{'entityType':'user','entityName':null}],'key':'k','value':0.0,'remove':true}",
                "client_quota {entity {type: 'user'} key: 'k'}");
        assertPayload(
                "CONFIG_RECORD",
                "{'resourceType':32,'resourceName':'g/1','name':'k','value':null}",
                "config {resource_type: 32 resource_name: 'g/1' key: 'k'}");
        assertPayload(
                "REMOVE_USER_SCRAM_CREDENTIAL_RECORD", "{'name':'u','mechanism':1}", "scram {user: 'u' mechanism: 1}");
        assertTrue(
                JSON.payload(record("broker_registration {endpoints {listener: 'A' security_protocol: 'SSL'}}"))
                        .contains(
                                "\"endPoints\":[{\"name\":\"A\",\"host\":\"\",\"port\":0,\"securityProtocol\":1}],\"rack\":null"));
    }

    @Test
    void tokensHaveApachesFormAndADeletedTopicHidesItsPasswords() throws Exception {
        assertPayload(
                "DELEGATION_TOKEN_RECORD",
                "{'owner':'User:a','requester':'','renewers':[],'issueTimestamp':0,'maxTimestamp':0,'expirationTimestamp':0,'tokenId':'t'}",
                "delegation_token {id: 't' value {owner: 'User:a'}}");
        assertPayload("REMOVE_DELEGATION_TOKEN_RECORD", "{'tokenId':'t'}", "delegation_token {id: 't'}");

        String payload = JSON.payload(record(
                "deleted_topic {deletion {value {name: 'orders' configs {key: 'a.password' value: 'hunter2'}}}}"));
        assertTrue(payload.contains("\"value\":{\"name\":\"orders\"") && !payload.contains("hunter2"), payload);
    }

    @Test
    void passwordsUnknownBrokerConfigsAndScramKeysAreHidden() throws Exception {
        String config = "config {resource_type: %d resource_name: '%s' key: '%s' value: 'hunter2'}";
        for (String broker : List.of("", "1")) {
            assertFalse(JSON.payload(record(config.formatted(4, broker, "my.plugin.setting")))
                    .contains("hunter2"));
            assertTrue(JSON.payload(record(config.formatted(4, broker, "num.io.threads")))
                    .contains("hunter2"));
        }
        assertTrue(
                JSON.payload(record(config.formatted(2, "1", "retention.ms"))).contains("hunter2"));
        assertFalse(JSON.payload(record(config.formatted(2, "t", "new.Secret"))).contains("hunter2"));
        assertPayload(
                "USER_SCRAM_CREDENTIAL_RECORD",
                "{'name':'u','mechanism':2,'salt':'[hidden]','storedKey':'[hidden]','serverKey':'[hidden]','iterations':4096}",
                "scram {user: 'u' mechanism: 2 salt: 'a' stored_key: 'b' server_key: 'c' iterations: 4096}");
    }

    @Test
    void aBatchShowsItsTimeAndCauseAndUsersTextCannotForgeALine() throws Exception {
        MetadataBatch batch = MetadataBatch.newBuilder()
                .addRecords(record("cluster {cluster_id: 'a\\nb'}"))
                .setTimestampMs(1234)
                .addAnswered(Answered.newBuilder().setAnswer(ByteString.copyFromUtf8("hmac")))
                .setCause(BatchCause.newBuilder().setCode("admin-request").setPrincipal("User:x\n| offset: 8"))
                .build();
        List<String> lines = dump(batch.toByteString().asReadOnlyByteBuffer(), false);
        String payload = " payload: {\"type\":\"CLUSTER_RECORD\",\"version\":0,\"data\":{\"clusterId\":\"a\\nb\"}}";
        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.getFirst().startsWith("baseOffset: 7 lastOffset: 7 count: 1 "), lines::toString);
        assertTrue(lines.getFirst().contains(" isvalid: true cause: {\"code\":\"admin-request\""), lines::toString);
        assertFalse(lines.getFirst().contains("answer"), lines::toString);
        assertEquals(
                "| offset: 7 CreateTime: 1234 keySize: -1 valueSize: 7 sequence: -1 headerKeys: []" + payload,
                lines.getLast());
        assertEquals(
                "|" + payload, dump(ByteBuffer.wrap(batch.toByteArray()), true).getLast());
    }

    @Test
    void aNewerReleasesRecordIsShownWithoutItsContent() {
        var field = UnknownFieldSet.Field.newBuilder().addLengthDelimited(ByteString.copyFromUtf8("hunter2"));
        MetadataRecord record = MetadataRecord.newBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(99, field.build()).build())
                .build();
        assertEquals(
                "{\"type\":\"UNKNOWN_RECORD\",\"version\":0,\"data\":{\"unknownFields\":[99]}}", JSON.payload(record));
    }

    @Test
    void anEntryThatIsNoBatchIsReported() {
        assertEquals(List.of(), dump(ByteBuffer.wrap(new byte[] {10, 100, 1}), false));
        assertEquals(1, problems.status());
        assertTrue(err.toString().contains("the batch at position 24 cannot be read"), err::toString);
    }
}
