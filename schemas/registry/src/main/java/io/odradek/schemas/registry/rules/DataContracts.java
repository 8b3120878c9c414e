package io.odradek.schemas.registry.rules;

import static java.util.Objects.requireNonNullElse;

import io.odradek.schemas.format.SchemaLimits;
import io.odradek.schemas.registry.model.Metadata;
import io.odradek.schemas.registry.model.RegistryConfig;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.Rule;
import io.odradek.schemas.registry.model.RuleSet;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.model.Versions;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Completes the metadata and rules of a new version, and checks them. */
final class DataContracts {
    /** The metadata property in which a version may carry its own number, which gives it an id of its own. */
    static final String VERSION_PROPERTY = "confluent:version";

    /** The metadata property with the comma-separated names that {@code validateFields} keeps out of a schema. */
    private static final String RESERVED_PROPERTY = "confluent:reserved";

    private static final Pattern RULE_NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_-]{0,63}");
    private static final List<String> KINDS = List.of("TRANSFORM", "CONDITION");
    private static final List<String> MIGRATION_MODES = List.of("UPGRADE", "DOWNGRADE", "UPDOWN");
    private static final List<String> RECORD_MODES = List.of("WRITE", "READ", "WRITEREAD");

    private DataContracts() {}

    /** The config's defaults, overlaid by the request's values or else the latest version's, and then by the overrides. */
    static SchemaContent complete(SchemaContent request, @Nullable SchemaContent latest, RegistryConfig config) {
        Metadata metadata = request.metadata() == null && latest != null ? latest.metadata() : request.metadata();
        RuleSet rules = request.ruleSet() == null && latest != null ? latest.ruleSet() : request.ruleSet();
        return request.withMetadata(
                        Metadata.merge(Metadata.merge(config.defaultMetadata(), metadata), config.overrideMetadata()))
                .withRuleSet(RuleSet.merge(RuleSet.merge(config.defaultRuleSet(), rules), config.overrideRuleSet()));
    }

    static boolean hasDefaultsOrOverrides(RegistryConfig config) {
        return config.defaultMetadata() != null
                || config.overrideMetadata() != null
                || config.defaultRuleSet() != null
                || config.overrideRuleSet() != null;
    }

    /** Whether metadata and rules are the same, apart from {@link #VERSION_PROPERTY}.  */
    static boolean same(SchemaContent one, SchemaContent other) {
        boolean numbered = one.property(VERSION_PROPERTY) != null || other.property(VERSION_PROPERTY) != null;
        return Objects.equals(one.ruleSet(), other.ruleSet())
                && (numbered
                        ? sameButForVersion(one.metadata(), other.metadata())
                        : Objects.equals(one.metadata(), other.metadata()));
    }

    /** It copies nothing, because a request is compared with every version of its subject. */
    private static boolean sameButForVersion(@Nullable Metadata first, @Nullable Metadata second) {
        Metadata one = requireNonNullElse(first, Metadata.EMPTY);
        Metadata other = requireNonNullElse(second, Metadata.EMPTY);
        return one.tags().equals(other.tags())
                && one.sensitive().equals(other.sensitive())
                && hasPropertiesOf(one, other)
                && hasPropertiesOf(other, one);
    }

    private static boolean hasPropertiesOf(Metadata one, Metadata other) {
        return other.properties().entrySet().stream()
                .allMatch(entry -> entry.getKey().equals(VERSION_PROPERTY)
                        || entry.getValue().equals(one.properties().get(entry.getKey())));
    }

    /** The content's metadata with {@link #VERSION_PROPERTY} set. */
    static Metadata withVersion(SchemaContent content, int version) {
        return requireNonNullElse(content.metadata(), Metadata.EMPTY)
                .withProperty(VERSION_PROPERTY, Integer.toString(version));
    }

    /** The version that the request asks for, in its field or else in its metadata: a number, 0 for any, or -1 for the latest. */
    static int requestedVersion(SchemaRequest request) {
        String property = request.content().property(VERSION_PROPERTY);
        if (request.version() != 0) {
            return Versions.check(request.version());
        }
        return property == null || property.strip().equals("0") ? 0 : Versions.parse(property);
    }

    /** The reasons why a new version fails {@code validateFields}. */
    static List<String> reservedFieldViolations(
            Candidate candidate, SchemaContent content, @Nullable SchemaContent previous) {
        Set<String> reserved = reservedFields(content);
        Stream<String> used = reserved.stream()
                .filter(candidate::hasTopLevelField)
                .map(name -> "validateFields: the field '" + name + "' is listed in " + RESERVED_PROPERTY + ".");
        Stream<String> released = reservedFields(previous).stream()
                .filter(name -> !reserved.contains(name))
                .map(name -> "validateFields: '" + name + "' was removed from " + RESERVED_PROPERTY + ".");
        return Stream.concat(used, released).limit(SchemaLimits.REASONS_MAX).toList();
    }

    private static Set<String> reservedFields(@Nullable SchemaContent content) {
        String names = content == null ? null : content.property(RESERVED_PROPERTY);
        return Stream.of(requireNonNullElse(names, "").split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Refuses a request that gives a sensitive property its value, or marks one that has a value, because nothing would
     * encrypt it. What a request only inherits is in the log already.
     *
     * @param resulting the requested metadata together with what it inherits
     */
    static void checkSensitive(@Nullable Metadata requested, @Nullable Metadata resulting) {
        if (requested == null || resulting == null) {
            return;
        }
        for (String name : resulting.sensitive()) {
            if (requested.properties().containsKey(name)
                    || (requested.sensitive().contains(name)
                            && resulting.properties().containsKey(name))) {
                throw new RegistryException(
                        RegistryError.OPERATION_NOT_PERMITTED,
                        "The metadata property '" + name + "' is sensitive, but this registry cannot encrypt it;"
                                + " remove it from 'properties', or from 'sensitive' to store it unencrypted");
            }
        }
    }

    static void checkRules(@Nullable RuleSet rules) {
        if (rules != null) {
            Set<String> names = new HashSet<>();
            rules.migrationRules().forEach(rule -> checkRule(rule, MIGRATION_MODES, names));
            rules.domainRules().forEach(rule -> checkRule(rule, RECORD_MODES, names));
            rules.encodingRules().forEach(rule -> checkRule(rule, RECORD_MODES, names));
        }
    }

    private static void checkRule(Rule rule, List<String> modes, Set<String> names) {
        String name = requireNonNullElse(rule.name(), "");
        if (!RULE_NAME.matcher(name).matches()) {
            throw invalid(
                    name,
                    "a name has 1 to 64 letters, digits, hyphens and underscores, and starts with a letter or an underscore");
        }
        if (!names.add(name)) {
            throw invalid(name, "another rule has the same name");
        }
        if (rule.type() == null || rule.type().isEmpty()) {
            throw invalid(name, "it has no type");
        }
        if (!KINDS.contains(rule.kind())) {
            throw invalid(name, "its kind must be one of " + KINDS);
        }
        if (!modes.contains(rule.mode())) {
            throw invalid(name, "its mode must be one of " + modes);
        }
    }

    private static RegistryException invalid(String name, String reason) {
        return new RegistryException(RegistryError.INVALID_RULE_SET, "Invalid rule '" + name + "': " + reason);
    }
}
