package io.odradek.controller.state.access;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.ScramHash;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The controller command that sets and deletes SCRAM credentials, atomically per user (KIP-554). */
public record AlterScram(List<ScramUser> deletions, List<Upsertion> upsertions) {
    private static final int ITERATIONS_MIN = 4096;
    private static final int ITERATIONS_MAX = 16384;
    private static final int BYTES_MAX = 1024;

    /**
     * A credential to insert or update.
     *
     * @param saltedPassword as computed by the client (RFC 5802); never stored
     */
    public record Upsertion(ScramUser user, int iterations, ByteString salt, ByteString saltedPassword) {
        @Override
        public String toString() {
            return "Upsertion[" + user + "]";
        }
    }

    /** Results by user, in request order. */
    public Decision<Map<String, ApiError>> decide(CommandContext context) {
        Map<String, ApiError> results = new LinkedHashMap<>();
        Map<String, List<MetadataRecord>> records = new LinkedHashMap<>();
        Set<ScramUser> seen = new HashSet<>();
        for (ScramUser user : deletions) {
            try {
                validate(user, seen);
                if (!context.image().access().credentials().containsKey(user)) {
                    throw new ItemRejectedException(
                            ErrorCode.RESOURCE_NOT_FOUND,
                            "User '%s' has no %s credential."
                                    .formatted(
                                            user.user(),
                                            ScramHash.of(user).orElseThrow().mechanism()));
                }
                results.putIfAbsent(user.user(), ApiError.NONE);
                records.computeIfAbsent(user.user(), _ -> new ArrayList<>()).add(AccessRecords.scram(user, null));
            } catch (ItemRejectedException rejection) {
                reject(results, user.user(), rejection);
            }
        }
        for (Upsertion upsertion : upsertions) {
            ScramUser user = upsertion.user();
            try {
                validate(user, seen);
                validate(upsertion);
                results.putIfAbsent(user.user(), ApiError.NONE);
                records.computeIfAbsent(user.user(), _ -> new ArrayList<>())
                        .add(AccessRecords.scram(user, credential(upsertion)));
            } catch (ItemRejectedException rejection) {
                reject(results, user.user(), rejection);
            }
        }
        List<MetadataRecord> accepted = new ArrayList<>();
        records.forEach((user, changes) -> {
            if (ApiError.NONE.equals(results.get(user))) {
                accepted.addAll(changes);
            }
        });
        return Decision.of(accepted, results);
    }

    /** Keeps a user's first error. */
    private static void reject(Map<String, ApiError> results, String user, ItemRejectedException rejection) {
        results.merge(user, rejection.error(), (old, next) -> old.isError() ? old : next);
    }

    private static void validate(ScramUser user, Set<ScramUser> seen) throws ItemRejectedException {
        if (user.user().isEmpty()) {
            throw unacceptable("A user's name must not be empty.");
        }
        if (ScramHash.of(user).isEmpty()) {
            throw new ItemRejectedException(
                    ErrorCode.UNSUPPORTED_SASL_MECHANISM,
                    ("SCRAM mechanism %d of user '%s' is unknown; valid are 1 (SCRAM-SHA-256) and 2"
                                    + " (SCRAM-SHA-512).")
                            .formatted(user.mechanism(), user.user()));
        }
        if (!seen.add(user)) {
            throw new ItemRejectedException(
                    ErrorCode.DUPLICATE_RESOURCE,
                    "A credential of user '%s' is altered twice in one request.".formatted(user.user()));
        }
    }

    private static void validate(Upsertion upsertion) throws ItemRejectedException {
        if (upsertion.iterations() < ITERATIONS_MIN || upsertion.iterations() > ITERATIONS_MAX) {
            throw unacceptable("A credential of user '%s' has %d iterations; %d to %d are allowed."
                    .formatted(upsertion.user().user(), upsertion.iterations(), ITERATIONS_MIN, ITERATIONS_MAX));
        }
        for (ByteString bytes : List.of(upsertion.salt(), upsertion.saltedPassword())) {
            if (bytes.isEmpty() || bytes.size() > BYTES_MAX) {
                throw unacceptable("Salt or salted password of user '%s' is empty or too long."
                        .formatted(upsertion.user().user()));
            }
        }
    }

    private static ScramCredential credential(Upsertion upsertion) {
        return ScramHash.of(upsertion.user())
                .orElseThrow()
                .credential(upsertion.salt(), upsertion.saltedPassword(), upsertion.iterations());
    }

    private static ItemRejectedException unacceptable(String message) {
        return new ItemRejectedException(ErrorCode.UNACCEPTABLE_CREDENTIAL, message);
    }
}
