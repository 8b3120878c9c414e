package io.odradek.controller.server.admin;

import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.table.AlterTable;
import io.odradek.wire.message.AlterTableRequest;
import io.odradek.wire.message.AlterTableResponse;

/** AlterTable, with which workers and operators change the record of an Iceberg table. */
final class AlterTableApi {
    private AlterTableApi() {}

    static ForwardedRequestHandler.Call<ApiError> call(AlterTableRequest request, long wallMs) {
        return new ForwardedRequestHandler.Call<>(
                ControllerState.Command.of(new AlterTable(request, wallMs)::decide),
                error -> new AlterTableResponse(0, error.code().code(), error.messageOrNull()));
    }
}
