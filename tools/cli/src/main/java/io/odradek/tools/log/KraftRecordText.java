package io.odradek.tools.log;

import io.odradek.log.batch.LogRecord;
import io.odradek.tools.cli.Json;
import io.odradek.tools.console.GroupRecordJson;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.kraft.KraftAbortTransaction;
import io.odradek.wire.kraft.KraftAccessControlEntry;
import io.odradek.wire.kraft.KraftBeginTransaction;
import io.odradek.wire.kraft.KraftBrokerRegistrationChange;
import io.odradek.wire.kraft.KraftClearElr;
import io.odradek.wire.kraft.KraftClientQuota;
import io.odradek.wire.kraft.KraftConfig;
import io.odradek.wire.kraft.KraftDelegationToken;
import io.odradek.wire.kraft.KraftEndTransaction;
import io.odradek.wire.kraft.KraftFeatureLevel;
import io.odradek.wire.kraft.KraftFenceBroker;
import io.odradek.wire.kraft.KraftNoOp;
import io.odradek.wire.kraft.KraftPartition;
import io.odradek.wire.kraft.KraftPartitionChange;
import io.odradek.wire.kraft.KraftProducerIds;
import io.odradek.wire.kraft.KraftRegisterBroker;
import io.odradek.wire.kraft.KraftRegisterController;
import io.odradek.wire.kraft.KraftRemoveAccessControlEntry;
import io.odradek.wire.kraft.KraftRemoveDelegationToken;
import io.odradek.wire.kraft.KraftRemoveTopic;
import io.odradek.wire.kraft.KraftRemoveUserScramCredential;
import io.odradek.wire.kraft.KraftTopic;
import io.odradek.wire.kraft.KraftUnfenceBroker;
import io.odradek.wire.kraft.KraftUnregisterBroker;
import io.odradek.wire.kraft.KraftUnregisterController;
import io.odradek.wire.kraft.KraftUserScramCredential;
import io.odradek.wire.kraft.KraftZkMigrationState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Formats the records of Apache Kafka's own metadata log as its command does, except that secrets are hidden. Pure. */
record KraftRecordText(MetadataSecrets secrets) implements PayloadText {
    private static final int FRAME_VERSION = 1;

    /** Every other field that can be null is tagged, and omitted then. */
    private static final Set<String> SHOWN_IF_NULL = Set.of("rack", "value");

    @Override
    public String of(LogRecord record) {
        ByteBuffer value = record.value();
        try {
            if (value == null) {
                throw new MalformedMessageException("the record has no value");
            }
            return " payload: " + payload(new WireReader(value.duplicate()));
        } catch (MalformedMessageException | UnsupportedVersionException e) {
            return " payload: Error at %d, skipping. %s".formatted(record.offset(), e.getMessage());
        }
    }

    private String payload(WireReader in) {
        if (in.uvarint("frame") != FRAME_VERSION) {
            throw new MalformedMessageException("it is not a metadata record of Apache Kafka 3.0 or later");
        }
        int type = in.uvarint("type");
        short version = (short) in.uvarint("version");
        Message message = read(type, version, in);
        Map<String, @Nullable Object> data = GroupRecordJson.fields(message);
        data.entrySet().removeIf(field -> field.getValue() == null && !SHOWN_IF_NULL.contains(field.getKey()));
        omitUnwritten(message, version, data);
        hideSecrets(message, data);
        String name = message.getClass()
                .getSimpleName()
                .substring("Kraft".length())
                .replaceAll("(?<=.)(?=\\p{Upper})", "_")
                .toUpperCase(Locale.ROOT);
        return Json.write(Json.object("type", name + "_RECORD", "version", version, "data", data));
    }

    /** Removes tagged fields that have their defaults, and fields of later versions. */
    private static void omitUnwritten(Message message, short version, Map<String, @Nullable Object> data) {
        data.remove("logDirs", List.of());
        switch (message) {
            case KraftPartition _ -> {
                data.remove("leaderRecoveryState", (byte) 0);
                omitBefore(1, "directories", version, data);
            }
            case KraftPartitionChange _ -> {
                data.remove("leader", -2);
                data.remove("leaderRecoveryState", (byte) -1);
            }
            case KraftRegisterBroker _ -> {
                omitBefore(1, "inControlledShutdown", version, data);
                omitBefore(2, "isMigratingZkBroker", version, data);
            }
            case KraftBrokerRegistrationChange _ -> {
                data.remove("fenced", (byte) 0);
                data.remove("inControlledShutdown", (byte) 0);
            }
            default -> {}
        }
    }

    private static void omitBefore(int firstVersion, String field, short version, Map<String, @Nullable Object> data) {
        if (version < firstVersion) {
            data.remove(field);
        }
    }

    private void hideSecrets(Message message, Map<String, @Nullable Object> data) {
        if (message instanceof KraftUserScramCredential) {
            List.of("salt", "storedKey", "serverKey").forEach(field -> data.put(field, MetadataSecrets.HIDDEN));
        } else if (message instanceof KraftConfig config
                && config.value() != null
                && secrets.hidesConfig(config.resourceType(), config.name())) {
            data.put("value", MetadataSecrets.HIDDEN);
        }
    }

    private static Message read(int type, short version, WireReader in) {
        return switch (type) {
            case KraftAbortTransaction.TYPE -> KraftAbortTransaction.read(in, version);
            case KraftAccessControlEntry.TYPE -> KraftAccessControlEntry.read(in, version);
            case KraftBeginTransaction.TYPE -> KraftBeginTransaction.read(in, version);
            case KraftBrokerRegistrationChange.TYPE -> KraftBrokerRegistrationChange.read(in, version);
            case KraftClearElr.TYPE -> KraftClearElr.read(in, version);
            case KraftClientQuota.TYPE -> KraftClientQuota.read(in, version);
            case KraftConfig.TYPE -> KraftConfig.read(in, version);
            case KraftDelegationToken.TYPE -> KraftDelegationToken.read(in, version);
            case KraftEndTransaction.TYPE -> KraftEndTransaction.read(in, version);
            case KraftFeatureLevel.TYPE -> KraftFeatureLevel.read(in, version);
            case KraftFenceBroker.TYPE -> KraftFenceBroker.read(in, version);
            case KraftNoOp.TYPE -> KraftNoOp.read(in, version);
            case KraftPartition.TYPE -> KraftPartition.read(in, version);
            case KraftPartitionChange.TYPE -> KraftPartitionChange.read(in, version);
            case KraftProducerIds.TYPE -> KraftProducerIds.read(in, version);
            case KraftRegisterBroker.TYPE -> KraftRegisterBroker.read(in, version);
            case KraftRegisterController.TYPE -> KraftRegisterController.read(in, version);
            case KraftRemoveAccessControlEntry.TYPE -> KraftRemoveAccessControlEntry.read(in, version);
            case KraftRemoveDelegationToken.TYPE -> KraftRemoveDelegationToken.read(in, version);
            case KraftRemoveTopic.TYPE -> KraftRemoveTopic.read(in, version);
            case KraftRemoveUserScramCredential.TYPE -> KraftRemoveUserScramCredential.read(in, version);
            case KraftTopic.TYPE -> KraftTopic.read(in, version);
            case KraftUnfenceBroker.TYPE -> KraftUnfenceBroker.read(in, version);
            case KraftUnregisterBroker.TYPE -> KraftUnregisterBroker.read(in, version);
            case KraftUnregisterController.TYPE -> KraftUnregisterController.read(in, version);
            case KraftUserScramCredential.TYPE -> KraftUserScramCredential.read(in, version);
            case KraftZkMigrationState.TYPE -> KraftZkMigrationState.read(in, version);
            default -> throw new UnsupportedVersionException("Unknown metadata id " + type);
        };
    }
}
