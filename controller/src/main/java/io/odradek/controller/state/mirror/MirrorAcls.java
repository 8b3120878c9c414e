package io.odradek.controller.state.mirror;

import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.Applications;
import io.odradek.controller.state.access.CreateAcls;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.Decision;
import io.odradek.wire.control.metadata.RemoveAclRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.mirror.SyncAcls;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** Applies the source's ACLs. A mirror removes only the ACLs that it has created or adopted, and none once its topics are stopped. */
record MirrorAcls(MirrorDraft draft) {
    private static final Set<Integer> FOLLOWED_TYPES =
            Set.of(Applications.TOPIC, Applications.GROUP, Applications.TRANSACTIONAL_ID);

    /**
     * After a failback, the ACLs of these topics' applications are the owner's, so they go if it has revoked them. Those that
     * also concern a topic of this cluster stay its own.
     */
    void adopt(List<String> topics) {
        if (topics.isEmpty()) {
            return;
        }
        ClusterImage image = draft.image();
        Applications returning = Applications.of(
                topics.stream()
                        .filter(name -> image.topic(name)
                                .flatMap(topic -> draft.topic(Uuids.toProto(topic.id())))
                                .filter(MirrorTopic::isRunning)
                                .isPresent())
                        .toList(),
                image.access().acls().values());
        Applications own = Applications.ownedBy(image);
        new TreeMap<>(image.access().acls()).forEach((id, acl) -> {
            if (FOLLOWED_TYPES.contains(acl.resourceType())
                    && returning.areAffectedBy(acl)
                    && !own.areAffectedBy(acl)) {
                draft.add(MirrorRecords.acl(id, draft.name()));
            }
        });
    }

    void sync(SyncAcls request) {
        if (draft.topics().stream().noneMatch(MirrorTopic::isCopying)) {
            return;
        }
        ClusterImage image = draft.image();
        for (UUID id : Uuids.fromProto(request.getRemoveList())) {
            if (draft.name().equals(image.mirrors().acls().get(id))) {
                draft.add(MirrorRecords.acl(id, null));
                if (image.access().acls().containsKey(id)) {
                    draft.add(MetadataRecord.newBuilder()
                            .setRemoveAcl(RemoveAclRecord.newBuilder().setId(Uuids.toProto(id)))
                            .build());
                }
            }
        }
        List<AccessImage.Acl> added = request.getAddList().stream()
                .map(acl -> new AccessImage.Acl(
                        acl.getResourceType(),
                        acl.getResourceName(),
                        acl.getPatternType(),
                        acl.getPrincipal(),
                        acl.getHost(),
                        acl.getOperation(),
                        acl.getPermission()))
                .toList();
        Decision<List<ApiError>> decision = new CreateAcls(added).decide(draft.context());
        for (MetadataRecord record : decision.records()) {
            draft.add(record);
            draft.add(MirrorRecords.acl(Uuids.fromProto(record.getAcl().getId()), draft.name()));
        }
        for (int i = 0; i < added.size(); i++) {
            if (decision.reply().get(i).isError()) {
                draft.failed(added.get(i).resourceName(), decision.reply().get(i));
            }
        }
    }
}
