package io.odradek.controller.state.access;

import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessImage.QuotaEntity;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** The controller command that changes client quotas, atomically per entity (KIP-546). */
public record AlterQuotas(List<Item> entities, boolean validateOnly) {

    /**
     * A change to one quota.
     *
     * @param value null removes the quota
     */
    public record Operation(String key, @Nullable Double value) {}

    /**
     * The changes to one entity.
     *
     * @param parts entity types and names as requested; a null name means the type's default
     */
    public record Item(List<Part> parts, List<Operation> operations) {}

    public record Part(String type, @Nullable String name) {}

    private static final Set<String> IP_QUOTA_KEYS = Set.of("connection_creation_rate");
    private static final Set<String> CLIENT_QUOTA_KEYS =
            Set.of("producer_byte_rate", "consumer_byte_rate", "request_percentage", "controller_mutation_rate");
    private static final Set<String> INTEGER_QUOTA_KEYS =
            Set.of("producer_byte_rate", "consumer_byte_rate", "connection_creation_rate");
    private static final Set<String> TYPES = Set.of("user", "client-id", "ip");
    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*");
    private static final int NAME_LENGTH_MAX = 1 << 10;

    public Decision<List<ApiError>> decide(CommandContext context) {
        List<MetadataRecord> records = new ArrayList<>();
        List<ApiError> results = new ArrayList<>();
        Set<QuotaEntity> seen = new HashSet<>();
        for (Item item : entities) {
            try {
                QuotaEntity entity = entity(item.parts());
                if (!seen.add(entity)) {
                    throw invalid("A quota entity appears twice in the request: " + entity.sorted() + ".");
                }
                records.addAll(alter(context, entity, item.operations()));
                results.add(ApiError.NONE);
            } catch (ItemRejectedException rejection) {
                results.add(rejection.error());
            }
        }
        return validateOnly ? Decision.reply(results) : Decision.of(records, results);
    }

    private static List<MetadataRecord> alter(CommandContext context, QuotaEntity entity, List<Operation> operations)
            throws ItemRejectedException {
        PMap<String, Double> current = context.image().access().quotas().getOrDefault(entity, HashTreePMap.empty());
        Set<String> validKeys = entity.parts().containsKey("ip") ? IP_QUOTA_KEYS : CLIENT_QUOTA_KEYS;
        List<MetadataRecord> records = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (Operation operation : operations) {
            String key = operation.key();
            if (operation.value() != null && !validKeys.contains(key)) {
                throw invalid(
                        "Invalid configuration key " + key + "; valid keys for this entity are " + validKeys + ".");
            }
            if (!keys.add(key)) {
                throw invalid("Quota " + key + " appears twice for one entity.");
            }
            @Nullable Double value = operation.value();
            if (value != null) {
                validate(key, value);
            }
            @Nullable Double old = current.get(key);
            if (value == null ? old != null : !value.equals(old)) {
                records.add(AccessRecords.quota(entity, key, value));
            }
        }
        return records;
    }

    private static void validate(String key, double value) throws ItemRejectedException {
        if (!(value > 0) || Double.isInfinite(value)) {
            throw invalid("Quota " + key + " must be greater than 0, it is " + value + ".");
        }
        if (INTEGER_QUOTA_KEYS.contains(key) && value != Math.rint(value)) {
            throw invalid("Quota " + key + " must be a whole number, it is " + value + ".");
        }
    }

    private static QuotaEntity entity(List<Part> parts) throws ItemRejectedException {
        if (parts.isEmpty()) {
            throw invalid("A quota entity must specify a user, a client id or an IP address.");
        }
        Map<String, String> names = new HashMap<>();
        for (Part part : parts) {
            @Nullable String name = part.name();
            if (!TYPES.contains(part.type())) {
                throw invalid(
                        "Unknown quota entity type '%s'; valid types are user, client-id, ip.".formatted(part.type()));
            }
            if (name != null && (name.isEmpty() || name.length() > NAME_LENGTH_MAX)) {
                throw invalid("The name of a " + part.type() + " is empty or too long.");
            }
            if (part.type().equals("ip")
                    && name != null
                    && !ADDRESS.matcher(name).matches()) {
                throw invalid("'" + name + "' is not an IP address.");
            }
            if (names.put(part.type(), name == null ? AccessImage.DEFAULT_NAME : name) != null) {
                throw invalid("A quota entity specifies " + part.type() + " twice.");
            }
        }
        if (names.containsKey("ip") && names.size() > 1) {
            throw invalid("An ip quota entity cannot be combined with user or client-id.");
        }
        return new QuotaEntity(names);
    }

    private static ItemRejectedException invalid(String message) {
        return new ItemRejectedException(ErrorCode.INVALID_REQUEST, message);
    }
}
