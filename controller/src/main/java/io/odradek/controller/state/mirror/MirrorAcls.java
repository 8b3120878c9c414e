package io.odradek.controller.state.mirror;

import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.state.access.CreateAcls;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.Decision;
import io.odradek.wire.control.metadata.MetadataRecord;
import io.odradek.wire.control.metadata.RemoveAclRecord;
import io.odradek.wire.control.mirror.SyncAcls;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;

/** Applies the source's ACLs. A mirror removes only the ACLs that it has created or adopted, and none once its topics are stopped. */
record MirrorAcls(MirrorDraft draft) {
    private static final int TOPIC = 2;
    private static final int LITERAL = 3;

    /** After a failback, the ACLs of exactly this topic are the owner's, so they go if it has revoked them. */
    void adopt(String topic) {
        new TreeMap<>(draft.image().access().acls()).forEach((id, acl) -> {
            if (acl.resourceType() == TOPIC
                    && acl.patternType() == LITERAL
                    && acl.resourceName().equals(topic)) {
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
