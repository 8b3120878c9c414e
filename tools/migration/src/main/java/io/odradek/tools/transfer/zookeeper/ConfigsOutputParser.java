package io.odradek.tools.transfer.zookeeper;

import com.google.protobuf.ByteString;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.control.metadata.ClientQuotaRecord;
import io.odradek.wire.control.metadata.QuotaEntityPart;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the output of {@code kafka-configs.sh --describe}, run with {@code --bootstrap-server} or with
 * {@code --zookeeper}. Confined to one thread.
 */
final class ConfigsOutputParser {

    private static final Pattern HEADING = Pattern.compile(
            "Dynamic configs for (topic|broker) (\\S+) are:|Default configs? for brokers in the cluster are:");
    private static final Pattern SETTING = Pattern.compile("([\\w.-]+)=(.*?) sensitive=(true|false) synonyms=\\{.*}");
    private static final Pattern LINE = Pattern.compile("(Quota c|SCRAM credential c|C)onfigs for (.*) are(?: (.*))?");
    private static final Pattern ENTITY =
            Pattern.compile("(?:the )?default ([\\w-]+)|([\\w-]+) '(.*?)'(?=, (?:the |default |client-id ')|$)");
    private static final Pattern SCRAM = Pattern.compile(
            "SCRAM-SHA-(256|512)=(?:salt=([^,]+),stored_key=([^,]+),server_key=([^,]+),)?iterations=(\\d+),? ?");

    /** For each listed topic, its config overrides, without broker defaults. */
    final Map<String, Map<String, String>> topics = new TreeMap<>();

    final Map<String, Map<String, String>> brokers = new TreeMap<>();

    /** Quotas and credentials. */
    final List<MetadataRecord> access = new ArrayList<>();

    /** Users whose credentials were listed without their keys. */
    final Set<String> usersWithoutKeys = new TreeSet<>();

    /** Sensitive configs, whose values were not printed. */
    final Set<String> secrets = new TreeSet<>();

    private @Nullable Map<String, String> section;

    /** Returns false if the line is not in a known format. */
    boolean read(String line) {
        Matcher heading = HEADING.matcher(line);
        Matcher setting = SETTING.matcher(line);
        Matcher whole = LINE.matcher(line);
        if (heading.matches()) {
            section = of("topic".equals(heading.group(1)), Objects.requireNonNullElse(heading.group(2), ""));
        } else if (section != null && setting.matches()) {
            if (Boolean.parseBoolean(setting.group(3))) {
                secrets.add(setting.group(1));
            } else {
                section.put(setting.group(1), setting.group(2));
            }
        } else if (whole.matches()) {
            addEntityConfigs(
                    ENTITY.matcher(whole.group(2))
                            .results()
                            .map(ConfigsOutputParser::part)
                            .toList(),
                    Objects.requireNonNullElse(whole.group(3), ""));
        } else {
            return false;
        }
        return true;
    }

    private Map<String, String> of(boolean topic, String name) {
        return (topic ? topics : brokers).computeIfAbsent(name, _ -> new TreeMap<>());
    }

    private static QuotaEntityPart part(MatchResult part) {
        String type = Objects.requireNonNullElse(part.group(1), part.group(2)).replaceFirst("-principal$|s$", "");
        if (!type.matches("topic|broker|user|client-id|ip")) {
            throw new IllegalArgumentException("unknown entity type '" + type + "'");
        }
        return MetadataRecordFactory.entity(type, "<default>".equals(part.group(3)) ? null : part.group(3));
    }

    private void addEntityConfigs(List<QuotaEntityPart> entity, String values) {
        if (entity.isEmpty()) {
            throw new IllegalArgumentException("the line names no entity");
        }
        QuotaEntityPart first = entity.getFirst();
        if (first.getType().matches("topic|broker")) {
            of(first.getType().equals("topic"), first.getName()).putAll(pairs(values));
            return;
        }
        SCRAM.matcher(values).results().forEach(credential -> scram(first.getName(), credential));
        pairs(SCRAM.matcher(values).replaceAll("").replaceFirst(",$", ""))
                .forEach((key, value) -> access.add(MetadataRecord.newBuilder()
                        .setClientQuota(ClientQuotaRecord.newBuilder()
                                .addAllEntity(entity)
                                .setKey(key)
                                .setValue(Double.parseDouble(value)))
                        .build()));
    }

    private void scram(String user, MatchResult credential) {
        if (credential.group(2) == null) {
            usersWithoutKeys.add(user);
            return;
        }
        access.add(MetadataRecord.newBuilder()
                .setScram(ScramRecord.newBuilder()
                        .setUser(user)
                        .setMechanism(credential.group(1).equals("256") ? 1 : 2)
                        .setSalt(bytes(credential.group(2)))
                        .setStoredKey(bytes(credential.group(3)))
                        .setServerKey(bytes(credential.group(4)))
                        .setIterations(Integer.parseInt(credential.group(5))))
                .build());
    }

    private static ByteString bytes(String base64) {
        return ByteString.copyFrom(Base64.getDecoder().decode(base64));
    }

    /** Parses {@code a=1,b=x,y}; values may contain commas. */
    static Map<String, String> pairs(String text) {
        Map<String, String> pairs = new TreeMap<>();
        if (!text.isBlank()) {
            for (String pair : text.strip().split(", ?(?=[\\w.-]+=)")) {
                int separator = pair.indexOf('=');
                if (separator <= 0) {
                    throw new IllegalArgumentException("its configs are not in the form key=value");
                }
                pairs.put(pair.substring(0, separator), pair.substring(separator + 1));
            }
        }
        return pairs;
    }
}
