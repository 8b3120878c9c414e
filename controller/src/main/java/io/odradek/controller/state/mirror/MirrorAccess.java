package io.odradek.controller.state.mirror;

import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.state.access.AlterQuotas;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.control.metadata.ClientQuotaRecord;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.mirror.SyncAccess;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Applies the source's users and quotas. A mirror changes only those that it has created or adopted, and none once its topics are stopped. */
record MirrorAccess(MirrorDraft draft) {
    void sync(SyncAccess request) throws ItemRejectedException {
        if (draft.topics().stream().noneMatch(MirrorTopic::isCopying)) {
            return;
        }
        Set<String> users = new TreeSet<>(draft.mirror().getFollowedUsersList());
        Set<ClientQuotaRecord> quotas = new LinkedHashSet<>(draft.mirror().getFollowedQuotasList());
        users.addAll(request.getAdoptedUsersList());
        quotas.addAll(request.getAdoptedQuotasList());
        request.getCredentialsList().forEach(credential -> apply(credential, users));
        request.getQuotasList().forEach(quota -> apply(quota, quotas));
        draft.set(draft.mirror().toBuilder()
                .clearFollowedUsers()
                .addAllFollowedUsers(users)
                .clearFollowedQuotas()
                .addAllFollowedQuotas(quotas)
                .build());
    }

    private void apply(ScramRecord credential, Set<String> followed) {
        String user = credential.getUser();
        if (followed.contains(user) || !draft.image().access().hasUser(user)) {
            draft.add(MetadataRecord.newBuilder().setScram(credential).build());
            var _ = draft.image().access().hasUser(user) ? followed.add(user) : followed.remove(user);
        }
    }

    private void apply(ClientQuotaRecord quota, Set<ClientQuotaRecord> followed) {
        ClientQuotaRecord name = quota.toBuilder().clearValue().build();
        AccessImage.QuotaEntity entity = AccessRecords.entityOf(quota);
        if (!followed.contains(name) && draft.image().access().quota(entity, quota.getKey()) != null) {
            return;
        }
        var item = new AlterQuotas.Item(
                quota.getEntityList().stream()
                        .map(part -> new AlterQuotas.Part(part.getType(), part.hasName() ? part.getName() : null))
                        .toList(),
                List.of(new AlterQuotas.Operation(quota.getKey(), quota.hasValue() ? quota.getValue() : null)));
        var decision =
                new AlterQuotas(List.of(item), false).decide(draft.context().withImage(draft.image()));
        draft.addAll(decision.records());
        if (decision.reply().getFirst().isError()) {
            draft.failed(entity.sorted().toString(), decision.reply().getFirst());
        } else {
            var _ = quota.hasValue() ? followed.add(name) : followed.remove(name);
        }
    }
}
