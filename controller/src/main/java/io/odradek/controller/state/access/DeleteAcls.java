package io.odradek.controller.state.access;

import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.AclFilter;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** The controller command that deletes the ACLs that match filters (KIP-140). */
public record DeleteAcls(List<AclFilter> filters) {

    /**
     * The outcome for one filter.
     *
     * @param deleted the matching ACLs; an earlier filter of the request may have matched them too
     */
    public record Result(ApiError error, List<Acl> deleted) {}

    /** The results are in request order. */
    public Decision<List<Result>> decide(CommandContext context) {
        var existing = new TreeMap<UUID, Acl>(context.image().access().acls());
        List<Result> results = new ArrayList<>();
        Set<UUID> removed = new HashSet<>();
        List<MetadataRecord> records = new ArrayList<>();
        for (AclFilter filter : filters) {
            Optional<String> problem = filter.problem();
            if (problem.isPresent()) {
                results.add(rejected(problem.get()));
                continue;
            }
            List<UUID> found = new ArrayList<>();
            existing.forEach((id, acl) -> {
                if (filter.matches(acl)) {
                    found.add(id);
                }
            });
            List<UUID> notYetRemoved =
                    found.stream().filter(id -> !removed.contains(id)).toList();
            if (records.size() + notYetRemoved.size() > CreateAcls.CHANGES_MAX) {
                results.add(rejected(("The filter matches too many ACLs; one request may delete at most %d. Use a"
                                + " narrower filter.")
                        .formatted(CreateAcls.CHANGES_MAX)));
                continue;
            }
            notYetRemoved.forEach(id -> records.add(AccessRecords.removeAcl(id)));
            removed.addAll(notYetRemoved);
            results.add(
                    new Result(ApiError.NONE, found.stream().map(existing::get).toList()));
        }
        return Decision.of(records, results);
    }

    private static Result rejected(String message) {
        return new Result(new ApiError(ErrorCode.INVALID_REQUEST, message), List.of());
    }
}
