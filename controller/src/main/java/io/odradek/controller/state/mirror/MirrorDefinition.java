package io.odradek.controller.state.mirror;

import io.odradek.config.ClientFileKeys;
import io.odradek.config.MirrorKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ValueRule;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.state.config.ConfigRules;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.ConfigureMirror;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.MirrorSecrets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Creates, configures and deletes a mirror. */
record MirrorDefinition(MirrorDraft draft) {
    private static final int MIRRORS_MAX = 100;
    private static final int NAMES_SHOWN = 5;

    void configure(ConfigureMirror change) throws ItemRejectedException {
        if (change.getCreate()) {
            create();
        }
        MirrorRecord old = draft.mirror();
        Map<String, String> configs = draft.image().mirrors().configsOf(draft.name());
        for (String name : change.getRemoveList()) {
            if (!ClientFileKeys.isIgnored(name)) {
                configs.remove(key(name).name());
            }
        }
        for (Map.Entry<String, String> entry : change.getSetMap().entrySet()) {
            if (!ClientFileKeys.isIgnored(entry.getKey())) {
                configs.put(entry.getKey(), ConfigRules.normalize(key(entry.getKey()), entry.getValue()));
            }
        }
        validate(configs);
        validatePrefixes(change.getSetOrDefault(MirrorKeys.SERVERS.name(), ""), MirrorKeys.PROTOCOL.in(configs));
        MirrorRecord.Builder open = old.toBuilder().clearConfigs();
        MirrorSecrets.Builder secrets = MirrorSecrets.newBuilder();
        for (Map.Entry<String, String> entry : configs.entrySet()) {
            if (key(entry.getKey()).sensitive()) {
                secrets.putConfigs(entry.getKey(), entry.getValue());
            } else {
                open.putConfigs(entry.getKey(), entry.getValue());
            }
        }
        draft.set(open.build());
        setSecrets(secrets.getConfigsCount() == 0 ? null : secrets.build());
        if (!MirrorKeys.CUTS.in(configs)) {
            draft.dropCut();
        }
    }

    private void create() throws ItemRejectedException {
        Set<String> existing = draft.image().mirrors().mirrors().keySet();
        if (!draft.name().matches("[a-zA-Z0-9._-]{1,249}")) {
            throw MirrorDraft.invalid("A mirror's name has 1 to 249 letters, digits, '.', '_' and '-'.");
        }
        if (existing.contains(draft.name())) {
            throw new ItemRejectedException(
                    ErrorCode.DUPLICATE_RESOURCE, "Mirror '" + draft.name() + "' already exists.");
        }
        if (existing.size() >= MIRRORS_MAX) {
            throw new ItemRejectedException(
                    ErrorCode.POLICY_VIOLATION, "A cluster can have at most " + MIRRORS_MAX + " mirrors.");
        }
        draft.set(MirrorRecord.getDefaultInstance());
    }

    private static ConfigKey<?> key(String name) throws ItemRejectedException {
        Optional<String> refusal = ClientFileKeys.refusal(name);
        if (refusal.isPresent()) {
            throw ConfigRules.invalid(refusal.get());
        }
        return ConfigRules.key("mirror", name, MirrorKeys.all());
    }

    /** A security setting that the protocol would ignore is refused. */
    private static void validate(Map<String, String> configs) throws ItemRejectedException {
        if (MirrorKeys.SERVERS.in(configs).isEmpty()) {
            throw ConfigRules.invalid("A mirror needs bootstrap.servers: brokers of the source cluster.");
        }
        String protocol = MirrorKeys.PROTOCOL.in(configs);
        for (String key : configs.keySet()) {
            if ((key.startsWith("ssl.") && !protocol.endsWith("SSL"))
                    || (key.startsWith("sasl.") && !protocol.startsWith("SASL"))) {
                throw ConfigRules.invalid(
                        "%s has no effect with security.protocol=%s: change or remove one.".formatted(key, protocol));
            }
        }
    }

    /** Clients drop the prefix of an address. One that promises more security than the protocol has is refused. */
    private static void validatePrefixes(String servers, String protocol) throws ItemRejectedException {
        for (String address : ValueRule.parts(servers.toUpperCase(Locale.ROOT))) {
            if ((address.matches("(SASL_)?SSL://.*") && !protocol.endsWith("SSL"))
                    || (address.matches("SASL_(SSL|PLAINTEXT)://.*") && !protocol.startsWith("SASL"))) {
                String prefix = address.substring(0, address.indexOf(':'));
                throw ConfigRules.invalid(
                        "bootstrap.servers has the prefix %s://, but security.protocol is %s: set it to %s."
                                .formatted(prefix, protocol, prefix));
            }
        }
    }

    private void setSecrets(@Nullable MirrorSecrets secrets) {
        if (!Objects.equals(secrets, draft.image().mirrors().secrets().get(draft.name()))) {
            draft.add(MirrorRecords.secrets(draft.name(), secrets));
        }
    }

    /** The topics, their records and the ACLs stay. */
    void delete() throws ItemRejectedException {
        var _ = draft.mirror();
        List<String> unstopped = draft.topics().stream()
                .filter(topic -> topic.phase() != MirrorPhase.STOPPED)
                .map(topic -> draft.hosted(topic).name())
                .sorted()
                .limit(NAMES_SHOWN)
                .toList();
        if (!unstopped.isEmpty()) {
            throw MirrorDraft.invalid(
                    "Mirror '%s' still copies topics such as %s: stop them first.".formatted(draft.name(), unstopped));
        }
        draft.topics().forEach(topic -> draft.add(MirrorRecords.topic(topic.id(), null)));
        new TreeMap<>(draft.image().mirrors().acls()).forEach((id, mirror) -> {
            if (mirror.equals(draft.name())) {
                draft.add(MirrorRecords.acl(id, null));
            }
        });
        setSecrets(null);
        draft.add(MirrorRecords.mirror(draft.name(), null));
    }
}
