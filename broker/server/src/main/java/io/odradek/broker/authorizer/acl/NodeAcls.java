package io.odradek.broker.authorizer.acl;

import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.ClusterImage;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/** Decides by ACLs alone whether a peer may use the controller listener. Thread-safe and non-blocking. */
public final class NodeAcls {
    private final AclIndexCache indexes = new AclIndexCache();

    /**
     * Whether the ACLs of {@code image} give ClusterAction on the cluster. Super users are the caller's concern.
     *
     * @param allowEveryone {@code allow.everyone.if.no.acl.found}
     * @param host the peer's IP address
     */
    public boolean allowsClusterAction(ClusterImage image, boolean allowEveryone, String principal, String host) {
        return indexes.of(image.access().acls())
                .allows(principal, host, AclOperation.CLUSTER_ACTION.cluster(), allowEveryone);
    }

    /** Whether an ACL of {@code image} gives Alter on the cluster. The absence of ACLs never does. */
    public boolean allowsAlter(ClusterImage image, String principal, String host) {
        return indexes.of(image.access().acls()).allows(principal, host, AclOperation.ALTER.cluster(), false);
    }

    /** Caches the index of the latest ACLs. Thread-safe: racing threads may each build one. */
    public static final class AclIndexCache {
        private record Compiled(PMap<UUID, Acl> from, AclIndex index) {}

        private volatile @Nullable Compiled compiled;

        @SuppressWarnings("ReferenceEquality") // The map is replaced when it changes.
        public AclIndex of(PMap<UUID, Acl> acls) {
            Compiled last = compiled;
            if (last == null || last.from != acls) {
                last = new Compiled(acls, new AclIndex(acls.values()));
                compiled = last;
            }
            return last.index;
        }
    }
}
