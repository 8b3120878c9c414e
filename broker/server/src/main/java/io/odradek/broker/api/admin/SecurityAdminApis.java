package io.odradek.broker.api.admin;

import io.odradek.broker.api.ControllerForwarder;
import io.odradek.broker.api.RejectingHandler;
import io.odradek.broker.api.admin.ForwardHandler.Spec;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AlterClientQuotasRequest;
import io.odradek.wire.message.AlterClientQuotasResponse;
import io.odradek.wire.message.AlterUserScramCredentialsRequest;
import io.odradek.wire.message.AlterUserScramCredentialsResponse;
import io.odradek.wire.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import io.odradek.wire.message.CreateAclsRequest;
import io.odradek.wire.message.CreateAclsResponse;
import io.odradek.wire.message.DeleteAclsRequest;
import io.odradek.wire.message.DeleteAclsResponse;
import io.odradek.wire.message.DescribeAclsRequest;
import io.odradek.wire.message.DescribeAclsResponse;
import java.util.List;
import java.util.stream.Stream;

/**
 * Handlers for the admin APIs that manage client quotas, SCRAM credentials and ACLs. Without
 * {@code authorizer.class.name}, ACL requests fail with the same error as on an Apache Kafka broker that has no
 * authorizer.
 */
public final class SecurityAdminApis {
    private static final String NO_AUTHORIZER = "No Authorizer is configured.";
    private static final short DISABLED = ErrorCode.SECURITY_DISABLED.code();

    private static final Spec<AlterClientQuotasRequest> ALTER_QUOTAS =
            new Spec<>(ApiKey.ALTER_CLIENT_QUOTAS, SecurityAdminApis::alterQuotas);
    private static final Spec<AlterUserScramCredentialsRequest> ALTER_SCRAM =
            new Spec<>(ApiKey.ALTER_USER_SCRAM_CREDENTIALS, SecurityAdminApis::alterScram);
    private static final Spec<CreateAclsRequest> CREATE_ACLS =
            new Spec<>(ApiKey.CREATE_ACLS, (request, _, error, message) -> createAcls(request, error.code(), message));
    private static final Spec<DeleteAclsRequest> DELETE_ACLS =
            new Spec<>(ApiKey.DELETE_ACLS, (request, _, error, message) -> deleteAcls(request, error.code(), message));

    private SecurityAdminApis() {}

    public static List<ApiHandler<?>> handlers(
            ControllerForwarder forwarder, MetadataView metadata, boolean authorizer) {
        return Stream.of(quotasAndCredentials(forwarder, metadata), acls(forwarder, metadata, authorizer))
                .<ApiHandler<?>>flatMap(List::stream)
                .toList();
    }

    private static List<ApiHandler<?>> quotasAndCredentials(ControllerForwarder forwarder, MetadataView metadata) {
        return List.of(
                new DescribeClientQuotasHandler(metadata),
                new DescribeUserScramCredentialsHandler(metadata),
                ALTER_QUOTAS.handler(forwarder),
                ALTER_SCRAM.handler(forwarder));
    }

    private static List<ApiHandler<?>> acls(ControllerForwarder forwarder, MetadataView metadata, boolean authorizer) {
        if (authorizer) {
            return List.of(
                    new DescribeAclsHandler(metadata), CREATE_ACLS.handler(forwarder), DELETE_ACLS.handler(forwarder));
        }
        return List.of(
                new RejectingHandler<>(ApiKey.DESCRIBE_ACLS, SecurityAdminApis::describeAcls),
                new RejectingHandler<CreateAclsRequest>(
                        ApiKey.CREATE_ACLS, (request, _) -> createAcls(request, DISABLED, NO_AUTHORIZER)),
                new RejectingHandler<DeleteAclsRequest>(
                        ApiKey.DELETE_ACLS, (request, _) -> deleteAcls(request, DISABLED, NO_AUTHORIZER)));
    }

    static List<ForwardedApis.Api<?>> forwarded() {
        return List.of(
                ForwardedApis.Api.of(ALTER_QUOTAS),
                ForwardedApis.Api.of(ALTER_SCRAM),
                ForwardedApis.Api.of(CREATE_ACLS),
                ForwardedApis.Api.of(DELETE_ACLS));
    }

    private static Response alterQuotas(
            AlterClientQuotasRequest request, short version, ErrorCode error, String message) {
        return AlterClientQuotasResponse.builder()
                .entries(request.entries().stream()
                        .map(e -> new AlterClientQuotasResponse.EntryData(
                                error.code(),
                                message,
                                e.entity().stream()
                                        .map(part -> new AlterClientQuotasResponse.EntityData(
                                                part.entityType(), part.entityName()))
                                        .toList()))
                        .toList())
                .build();
    }

    private static Response alterScram(
            AlterUserScramCredentialsRequest request, short version, ErrorCode error, String message) {
        return AlterUserScramCredentialsResponse.builder()
                .results(Stream.concat(
                                request.deletions().stream().map(d -> d.name()),
                                request.upsertions().stream().map(u -> u.name()))
                        .distinct()
                        .map(user -> new AlterUserScramCredentialsResult(user, error.code(), message))
                        .toList())
                .build();
    }

    private static DescribeAclsResponse describeAcls(DescribeAclsRequest request, short version) {
        return DescribeAclsResponse.builder()
                .errorCode(DISABLED)
                .errorMessage(NO_AUTHORIZER)
                .build();
    }

    private static CreateAclsResponse createAcls(CreateAclsRequest request, short error, String message) {
        return CreateAclsResponse.builder()
                .results(request.creations().stream()
                        .map(_ -> new CreateAclsResponse.AclCreationResult(error, message))
                        .toList())
                .build();
    }

    private static DeleteAclsResponse deleteAcls(DeleteAclsRequest request, short error, String message) {
        return DeleteAclsResponse.builder()
                .filterResults(request.filters().stream()
                        .map(_ -> new DeleteAclsResponse.DeleteAclsFilterResult(error, message, List.of()))
                        .toList())
                .build();
    }
}
