package io.odradek.controller.image.secret;

import com.google.protobuf.ByteString;
import io.odradek.config.BrokerKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ScramHash;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.recovery.OmittedSecret;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Identifies the metadata records that hold secrets, and describes them without the secret. */
public final class SecretRecords {
    private SecretRecords() {}

    /** Empty for a record that may be stored outside the controllers. */
    public static Optional<OmittedSecret> describe(MetadataRecord record) {
        if (record.hasScram()) {
            ScramRecord scram = record.getScram();
            String mechanism = ScramHash.of(new ScramUser(scram.getUser(), scram.getMechanism()))
                    .map(ScramHash::mechanism)
                    .orElse("SCRAM");
            // The salt changes with the password, and is sent to any client that names the user.
            return secret("the " + mechanism + " credential of user " + scram.getUser(), scram.getSalt());
        }
        if (record.hasDelegationToken()) {
            // Its HMAC is derived from its random id, so only a digest is published.
            return secret("a delegation token", ScramHash.SHA_256.hash(record.toByteString()));
        }
        if (record.getMirror().hasSecrets()) {
            return secret(
                    "the credentials of mirror "
                            + record.getMirror().getSecrets().getName(),
                    ByteString.EMPTY);
        }
        ConfigRecord config = record.getConfig();
        if (isPassword(config)) {
            String broker = config.getResourceName().isEmpty() ? "all brokers" : "broker " + config.getResourceName();
            return secret("the config " + config.getKey() + " of " + broker, ByteString.EMPTY);
        }
        return Optional.empty();
    }

    /** A key that this version does not know counts as a password. */
    private static boolean isPassword(ConfigRecord config) {
        if (config.getResourceType() != ConfigResource.Type.BROKER.code()) {
            return false;
        }
        @Nullable ConfigKey<?> key = BrokerKeys.find(config.getKey());
        return key == null || key.sensitive();
    }

    private static Optional<OmittedSecret> secret(String description, ByteString version) {
        return Optional.of(OmittedSecret.newBuilder()
                .setDescription(description)
                .setVersion(version)
                .build());
    }
}
