package io.odradek.broker.authorizer.http;

import io.odradek.broker.authorizer.AuditLog;
import io.odradek.broker.authorizer.Authorizer;
import io.odradek.broker.authorizer.PluginAuthorizer;
import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.authorizer.acl.AclOperation;
import io.odradek.broker.authorizer.acl.SubjectAcls;
import io.odradek.broker.authorizer.acl.SubjectRule;
import io.odradek.common.http.Permission;
import io.odradek.common.http.ResourceType;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.plugin.AuthorizerPlugin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides the permissions of HTTP callers with the node's {@link Authorizer}. Thread-safe; blocks on a plug-in. */
public final class HttpAuthorizer {
    private static final int PERMISSIONS_PER_PLUGIN_CALL = 500;

    /** Matched by every wildcard and prefix that matches {@code subject:NAME} without being meant for subjects. */
    private static final String NOT_A_SUBJECT = "subject;";

    private final Authorizer authorizer;
    private final AuditLog audit;

    public HttpAuthorizer(Authorizer authorizer) {
        this.authorizer = authorizer;
        this.audit = new AuditLog(authorizer.isAuditOnly(), authorizer.plugin() != null);
    }

    /** Audits a denial. */
    public boolean authorize(HttpRequester requester, Permission permission, String route) {
        if (decide(requester, List.of(permission), true).getFirst()) {
            return true;
        }
        @Nullable SubjectRule rule = subjectRule(permission);
        audit.denied(requester.describe(), route, List.of(rule == null ? action(permission) : rule.own()));
        return authorizer.isAuditOnly();
    }

    /** Whether each permission is granted, in order. Nothing is audited. */
    public List<Boolean> filter(HttpRequester requester, List<Permission> permissions) {
        return authorizer.isAuditOnly()
                ? Collections.nCopies(permissions.size(), true)
                : decide(requester, permissions, false);
    }

    private List<Boolean> decide(HttpRequester requester, List<Permission> permissions, boolean audited) {
        ClusterImage image = authorizer.metadata().get();
        @Nullable PluginAuthorizer plugin = authorizer.plugin();
        String principal = requester.principal().toString();
        Authorizer.Policy policy = authorizer.policy();
        if (plugin == null && policy.superUsers().contains(principal)) {
            return Collections.nCopies(permissions.size(), true);
        }
        List<Boolean> decisions = new ArrayList<>(permissions.size());
        if (plugin == null) {
            var acls =
                    new SubjectAcls(authorizer.acls(image), principal, requester.host(), policy.allowEveryoneIfNoAcl());
            permissions.forEach(permission -> decisions.add(isAllowedByAcls(acls, permission)));
            return decisions;
        }
        for (int from = 0; from < permissions.size(); from += PERMISSIONS_PER_PLUGIN_CALL) {
            List<Permission> batch =
                    permissions.subList(from, Math.min(permissions.size(), from + PERMISSIONS_PER_PLUGIN_CALL));
            decisions.addAll(askPlugin(plugin, requester, batch, audited));
        }
        return decisions;
    }

    private static boolean isAllowedByAcls(SubjectAcls acls, Permission permission) {
        @Nullable SubjectRule rule = subjectRule(permission);
        if (rule == null) {
            return isAllowed(
                    permission,
                    action -> acls.index().allows(acls.principal(), acls.host(), action, acls.allowEveryone()));
        }
        return permission.type() == ResourceType.REFERENCED_SUBJECT ? !acls.denies(rule) : acls.allows(rule);
    }

    private static List<Boolean> askPlugin(
            PluginAuthorizer plugin, HttpRequester requester, List<Permission> permissions, boolean audited) {
        // A first pass in which everything is denied collects the actions that the decisions depend on.
        Set<AclAction> actions = new LinkedHashSet<>();
        for (Permission permission : permissions) {
            var _ = isAllowed(permission, action -> {
                actions.add(action);
                return false;
            });
        }
        var context = new AuthorizerPlugin.Requester(
                requester.principal(),
                requester.host(),
                requester.listener(),
                requester.protocol(),
                ApiKey.METADATA.id(),
                0,
                requester.clientId(),
                -1);
        // Of several alternatives, most are denied in a request that is allowed.
        Map<AclAction, Boolean> decided = plugin.authorize(
                        context, List.copyOf(actions), audited && actions.size() == 1)
                .join();
        return permissions.stream()
                .map(permission -> isAllowed(permission, action -> decided.getOrDefault(action, false)))
                .toList();
    }

    /**
     * Decides by single actions. A plug-in does not say why it allows one, so a grant on a subject is ignored if it
     * also covers names that are no subjects, unless the caller administers the cluster.
     */
    private static boolean isAllowed(Permission permission, Predicate<AclAction> allows) {
        @Nullable SubjectRule rule = subjectRule(permission);
        if (rule == null) {
            AclAction action = action(permission);
            return allows.test(action)
                    || (action.operation() == AclOperation.CREATE && allows.test(AclOperation.CREATE.cluster()));
        }
        boolean administrator = allows.test(AclOperation.ALTER.cluster());
        for (AclAction grant : rule.ownGrants()) {
            boolean byTopicPattern = allows.test(grant.operation().topic(NOT_A_SUBJECT));
            if (allows.test(grant) && (administrator || !byTopicPattern)) {
                return true;
            }
        }
        return rule.inheritedGrants().stream().anyMatch(allows);
    }

    /** Null for one of Kafka's own resources. */
    private static @Nullable SubjectRule subjectRule(Permission permission) {
        AclOperation operation = SubjectRule.operation(permission.operation());
        return switch (permission.type()) {
            case SUBJECT, REFERENCED_SUBJECT -> SubjectRule.ofSubject(operation, permission.name());
            case REGISTRY -> SubjectRule.ofRegistry(operation);
            case TOPIC, GROUP, CLUSTER -> null;
        };
    }

    private static AclAction action(Permission permission) {
        AclOperation operation = SubjectRule.operation(permission.operation());
        return switch (permission.type()) {
            case TOPIC -> operation.topic(permission.name());
            case GROUP -> operation.group(permission.name());
            case CLUSTER -> operation.cluster();
            case SUBJECT, REFERENCED_SUBJECT, REGISTRY ->
                throw new IllegalArgumentException(permission.type() + " is not a resource of Kafka");
        };
    }
}
