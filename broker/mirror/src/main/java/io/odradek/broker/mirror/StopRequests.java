package io.odradek.broker.mirror;

import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.LeftBehind;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.control.mirror.ChangePhase;
import io.odradek.wire.control.mirror.StopOptions;
import io.odradek.wire.message.AlterMirrorsRequest;
import java.util.List;

/** Reads the options of an AlterMirrors request that stops or checks topics. */
final class StopRequests {
    private StopRequests() {}

    /** @throws MirrorException if an option is unknown, or does not apply to the request */
    static StopOptions options(AlterMirrorsRequest request, MirrorAction action) {
        StopOptions.Builder options =
                StopOptions.newBuilder().setMoveClients(request.moveClients()).setSkipOffsets(request.skipOffsets());
        if (!request.fence().isEmpty()) {
            options.setFence(parse(
                    request.fence(), List.of(StopOptions.Fence.OWNER, StopOptions.Fence.ACL, StopOptions.Fence.NONE)));
        }
        request.accept().stream()
                .distinct()
                .forEach(name -> options.addAccepted(
                        parse(name, List.of(LeftBehind.values())).name()));
        boolean any = !options.build().equals(StopOptions.getDefaultInstance());
        require(
                !any || action == MirrorAction.STOP || action == MirrorAction.CHECK,
                action + " takes no options of a stop.");
        require(
                !request.keepAllRecords() || (action == MirrorAction.STOP && request.force()),
                "Only a failover has a choice of what it keeps.");
        require(
                request.skipOffsets() == 0 || (action == MirrorAction.STOP && request.force()),
                "Only a failover can skip offsets.");
        require(request.skipOffsets() >= 0, "The number of offsets to skip must not be negative.");
        require(
                !options.getMoveClients() || options.getFence() != StopOptions.Fence.NONE,
                "Clients can be moved only from a source that is fenced.");
        return options.build();
    }

    private static <E extends Enum<E>> E parse(String name, List<E> known) {
        return known.stream()
                .filter(value -> value.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new MirrorException(
                        ErrorCode.INVALID_REQUEST, "'%s' is not one of %s.".formatted(name, known)));
    }

    static ChangePhase.Action action(AlterMirrorsRequest request) {
        if (!request.force()) {
            return ChangePhase.Action.STOP;
        }
        return request.keepAllRecords() ? ChangePhase.Action.FAIL_OVER_WITH_ALL_RECORDS : ChangePhase.Action.FAIL_OVER;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new MirrorException(ErrorCode.INVALID_REQUEST, otherwise);
        }
    }
}
