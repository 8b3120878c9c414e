package io.odradek.broker.mirror.sync;

import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.owner.Applications;
import io.odradek.wire.control.metadata.ClientQuotaRecord;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.SyncAccess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares the source's users and quotas with this cluster's. A mirror changes those that it has created. After a failback, it
 * adopts those that the source had copied from here, unless an application or an administrator of this cluster may need them.
 * It creates no user whose name already has rights here. Confined to one comparison.
 */
final class AccessChanges {
    private static final String USER = "User:";
    private static final int CLUSTER = 4;
    private static final int IDEMPOTENT_WRITE = 12;

    private final ClusterImage image;
    private final MirrorRecord record;
    private final Applications moved;
    private final Applications own;
    private final Set<String> superUsers;
    private final Set<String> copiedUsers = new HashSet<>();
    private final Set<ClientQuotaRecord> copiedQuotas = new LinkedHashSet<>();
    private final List<SyncAccess> due = new ArrayList<>();
    private final Set<String> withheldUsers = new TreeSet<>();
    private final List<ClientQuotaRecord> withheldQuotas = new ArrayList<>();

    /** @param ofSource the source's own mirrors */
    AccessChanges(SyncContext context, ClusterImage image, List<MirrorRecord> ofSource) {
        this.image = image;
        this.record = context.settings().in(image).record();
        this.moved = Applications.of(
                context.topics(image, topic -> !topic.isRunning()).keySet(),
                image.access().acls().values());
        this.own = Applications.ownedBy(image);
        this.superUsers = Set.copyOf(context.host().configs().ofThisBroker(image, SecurityKeys.SUPER_USERS));
        if (!context.topics(image, topic -> topic.isRunning() && topic.isFailback())
                .isEmpty()) {
            ofSource.stream()
                    .filter(mirror -> mirror.getSourceClusterId().equals(image.clusterId()))
                    .forEach(mirror -> {
                        copiedUsers.addAll(mirror.getFollowedUsersList());
                        copiedQuotas.addAll(mirror.getFollowedQuotasList());
                    });
        }
    }

    List<SyncAccess> due() {
        return due;
    }

    /** The users that both clusters have had in common, and that stay different. */
    Set<String> withheldUsers() {
        return withheldUsers;
    }

    List<ClientQuotaRecord> withheldQuotas() {
        return withheldQuotas;
    }

    static String describe(ClientQuotaRecord quota) {
        return "quota %s of %s"
                .formatted(quota.getKey(), AccessRecords.entityOf(quota).sorted());
    }

    /** Empty for a quota that is not one user's. */
    static String userOf(ClientQuotaRecord quota) {
        return AccessRecords.entityOf(quota).parts().getOrDefault("user", AccessImage.DEFAULT_NAME);
    }

    /** @param user empty for any */
    static boolean mayBelongTo(Applications applications, String user) {
        return user.isEmpty() ? !applications.topics().isEmpty() : applications.mayInclude(USER + user);
    }

    void followUsers(List<ScramRecord> ofSource) {
        Set<String> followed = Set.copyOf(record.getFollowedUsersList());
        Set<String> privileged = principals(acl -> true);
        Set<String> administrators =
                principals(acl -> acl.resourceType() == CLUSTER && acl.operation() != IDEMPOTENT_WRITE);
        for (ScramRecord change : differences(ofSource)) {
            String user = change.getUser();
            SyncAccess.Builder command = SyncAccess.newBuilder().addCredentials(change);
            if (followed.contains(user)) {
                decide(!mayBelongTo(moved, user), command, () -> withheldUsers.add(user));
            } else if (copiedUsers.contains(user)) {
                decide(
                        !mayBelongTo(own, user) && !administrators.contains(USER + user),
                        command.addAdoptedUsers(user),
                        () -> withheldUsers.add(user));
            } else if (!image.access().hasUser(user) && !privileged.contains(USER + user)) {
                due.add(command.build());
            }
        }
    }

    /** The super users, and the principals of the chosen ACLs that no mirror has brought. */
    private Set<String> principals(Predicate<AccessImage.Acl> chosen) {
        Set<String> found = new HashSet<>(superUsers);
        image.access().acls().forEach((id, acl) -> {
            if (!image.mirrors().acls().containsKey(id) && chosen.test(acl)) {
                found.add(acl.principal());
            }
        });
        return found;
    }

    /** The records that would make this cluster's credentials the source's. */
    private List<ScramRecord> differences(List<ScramRecord> ofSource) {
        Map<AccessImage.ScramUser, ScramRecord> here = new HashMap<>();
        image.access()
                .credentials()
                .forEach((user, credential) ->
                        here.put(user, AccessRecords.scram(user, credential).getScram()));
        List<ScramRecord> changes = new ArrayList<>();
        for (ScramRecord wanted : ofSource) {
            if (!wanted.equals(here.remove(new AccessImage.ScramUser(wanted.getUser(), wanted.getMechanism())))) {
                changes.add(wanted);
            }
        }
        here.keySet().stream()
                .sorted(Comparator.comparing(AccessImage.ScramUser::user))
                .forEach(gone -> changes.add(AccessRecords.scram(gone, null).getScram()));
        return changes;
    }

    void followQuotas(List<ClientQuotaRecord> ofSource) {
        Set<ClientQuotaRecord> followed = new LinkedHashSet<>(record.getFollowedQuotasList());
        Set<ClientQuotaRecord> gone = new LinkedHashSet<>(followed);
        gone.addAll(copiedQuotas);
        ofSource.forEach(wanted -> gone.remove(wanted.toBuilder().clearValue().build()));
        List<ClientQuotaRecord> changes = new ArrayList<>(ofSource);
        changes.addAll(gone);
        for (ClientQuotaRecord change : changes) {
            @Nullable Double here = image.access().quota(AccessRecords.entityOf(change), change.getKey());
            ClientQuotaRecord name = change.toBuilder().clearValue().build();
            // A removal also makes the mirror forget a quota that is gone already.
            if (change.hasValue()
                    ? here != null && here == change.getValue()
                    : here == null && !followed.contains(name)) {
                continue;
            }
            SyncAccess.Builder command = SyncAccess.newBuilder().addQuotas(change);
            if (here == null || followed.contains(name)) {
                decide(!mayBelongTo(moved, userOf(change)), command, () -> withheldQuotas.add(change));
            } else if (copiedQuotas.contains(name)) {
                decide(
                        !mayBelongTo(own, userOf(change)),
                        command.addAdoptedQuotas(name),
                        () -> withheldQuotas.add(change));
            }
        }
    }

    private void decide(boolean allowed, SyncAccess.Builder command, Runnable withhold) {
        if (allowed) {
            due.add(command.build());
        } else {
            withhold.run();
        }
    }
}
