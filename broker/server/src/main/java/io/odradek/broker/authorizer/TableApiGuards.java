package io.odradek.broker.authorizer;

import io.odradek.broker.authorizer.acl.AclOperation;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.TableAction;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AlterTableRequest;
import io.odradek.wire.message.DescribeTablesRequest;
import io.odradek.wire.message.DescribeTablesResponse;
import java.util.List;

/** The permissions required by the APIs of Iceberg tables, which are those on a table's topic. */
final class TableApiGuards {
    private TableApiGuards() {}

    static List<ApiGuard<?, ?>> all() {
        return List.of(
                new ApiGuard<DescribeTablesRequest, DescribeTablesResponse>(ApiKey.DESCRIBE_TABLES)
                        .filtersResponse((_, response, permissions) -> filter(response, permissions)),
                new ApiGuard<AlterTableRequest, Response>(ApiKey.ALTER_TABLE)
                        .requires(request -> (request.action().equals(TableAction.DELETE.name())
                                        ? AclOperation.DELETE
                                        : AclOperation.ALTER)
                                .topic(request.topic())));
    }

    private static DescribeTablesResponse filter(DescribeTablesResponse response, ClientPermissions permissions) {
        var visible = response.tables().stream()
                .filter(table -> permissions.has(AclOperation.DESCRIBE.topic(table.topic())))
                .toList();
        return response.toBuilder()
                .tables(visible)
                .storeUrl(visible.isEmpty() ? "" : response.storeUrl())
                .build();
    }
}
