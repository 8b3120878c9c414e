package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;

import com.fasterxml.jackson.databind.JsonNode;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The web console's handlers that list, create and delete ACLs. */
public final class AclPages {
    private AclPages() {}

    public static Object list(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var acls = context.admin().describeAcls(AclBindingFilter.ANY).values().get().stream()
                .sorted(Comparator.comparing((AclBinding acl) -> acl.entry().principal())
                        .thenComparing(acl -> acl.pattern().name())
                        .thenComparing(AclBinding::toString));
        return ListPage.of(
                        acls,
                        acl -> merge(row(acl))
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList()
                                .toString(),
                        params)
                .map(AclPages::row);
    }

    private static Row row(AclBinding acl) {
        return new Row(
                acl.entry().principal(),
                acl.entry().permissionType(),
                acl.entry().operation(),
                acl.entry().host(),
                acl.pattern().resourceType(),
                acl.pattern().patternType(),
                acl.pattern().name());
    }

    public static Object alter(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        if (params.flag("remove")) {
            context.admin()
                    .deleteAcls(List.of(binding(params, params::name).toFilter()))
                    .all()
                    .get();
        } else {
            context.admin()
                    .createAcls(
                            List.of(binding(params, field -> params.name(field).strip())))
                    .all()
                    .get();
        }
        return Map.of();
    }

    private static AclBinding binding(RequestParams params, Function<String, String> text) {
        return new AclBinding(
                new ResourcePattern(
                        params.choice("type", ResourceType.class),
                        text.apply("name"),
                        params.choice("pattern", PatternType.class)),
                new AccessControlEntry(
                        text.apply("principal"),
                        text.apply("host"),
                        params.choice("operation", AclOperation.class),
                        params.choice("permission", AclPermissionType.class)));
    }

    record Row(
            String principal,
            AclPermissionType permission,
            AclOperation operation,
            String host,
            ResourceType type,
            PatternType pattern,
            String name) {}
}
