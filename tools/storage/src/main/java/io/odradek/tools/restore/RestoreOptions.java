package io.odradek.tools.restore;

import io.odradek.log.dir.InitialUsers;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The operator's decisions. Apart from those that only skip a check or the writing, they must be the same on all nodes.
 *
 * @param source the old cluster's directory in the bucket, or its cluster id; empty if the bucket has only one
 * @param backup the backup's id; null for the newest
 * @param brokers all brokers of the new cluster; empty if they are all on this machine
 * @param racks by broker; those on this machine may be missing
 * @param controllers the voters of a dynamic quorum as {@code id@host:port}; empty if they are all on this machine
 * @param withoutState whether compacted topics may come back empty
 * @param force whether to take the source over without checking that it has stopped
 * @param join whether other nodes of the new cluster may already be running
 */
public record RestoreOptions(
        String clusterId,
        String source,
        @Nullable Long backup,
        List<Integer> brokers,
        Map<Integer, String> racks,
        List<String> controllers,
        List<InitialUsers.User> users,
        boolean allowPartial,
        boolean withoutSecrets,
        boolean withoutAuthorizer,
        boolean withoutState,
        boolean copy,
        boolean takeOver,
        boolean force,
        boolean join,
        boolean dryRun) {}
