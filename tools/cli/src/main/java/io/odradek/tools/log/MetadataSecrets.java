package io.odradek.tools.log;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Decides which values a dump of the metadata log hides. It fails closed: a new field that could hold a secret is hidden
 * until it is listed as public. Pure.
 *
 * @param isPublicBrokerConfig whether a key is a known broker config that is no password
 */
record MetadataSecrets(Predicate<String> isPublicBrokerConfig) {
    static final String HIDDEN = "[hidden]";

    /** Fields that {@link #mayBeSecret} and are. */
    static final Set<String> SECRET = Set.of(
            "Answered.answer",
            "ScramRecord.salt",
            "ScramRecord.stored_key",
            "ScramRecord.server_key",
            "ConfigsEntry.value");

    /** Fields that {@link #mayBeSecret} but are not. {@link #hidesConfig} decides about a config's value. */
    static final Set<String> PUBLIC = Set.of(
            "ConfigRecord.key",
            "ConfigRecord.value",
            "ClientQuotaRecord.key",
            "ConfigsEntry.key",
            "Acl.value",
            "MetadataFile.key",
            "TextEntry.value",
            "RemoteLogHeadRecord.manifest",
            "TopicReadersRecord.digest");

    private static final Pattern SECRET_FIELD =
            Pattern.compile("pass|secret|credential|jaas|token|hmac|salt|hash|key|cert|private|auth|value|config");
    private static final Pattern SECRET_CONFIG =
            Pattern.compile("(?i)password|secret|credential|jaas|token|private|certificate|\\bkey$");
    private static final int BROKER = 4;

    /** Opaque bytes may hold anything; text is judged by the field's name. */
    static boolean mayBeSecret(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.BYTE_STRING
                || (field.getJavaType() == FieldDescriptor.JavaType.STRING
                        && SECRET_FIELD.matcher(field.getName()).find());
    }

    static boolean hides(FieldDescriptor field) {
        return mayBeSecret(field) && !PUBLIC.contains(name(field));
    }

    static String name(FieldDescriptor field) {
        return field.getContainingType().getName() + "." + field.getName();
    }

    /** As in DescribeConfigs, an unknown broker config counts as a password, because it may be a plug-in's. */
    boolean hidesConfig(int resourceType, String key) {
        return resourceType == BROKER
                ? !isPublicBrokerConfig.test(key)
                : SECRET_CONFIG.matcher(key).find();
    }
}
