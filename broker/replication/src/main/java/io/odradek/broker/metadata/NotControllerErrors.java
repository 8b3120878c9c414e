package io.odradek.broker.metadata;

import io.odradek.wire.control.AllocateProducerIdsResponse;
import io.odradek.wire.control.AlterPartitionResponse;
import io.odradek.wire.control.AlterTieringResponse;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.control.MetadataUpdate;
import io.odradek.wire.control.NotController;
import io.odradek.wire.control.SessionResponse;
import java.util.Optional;

/** Extracts the NotController error from each type of controller response. */
public final class NotControllerErrors {
    private NotControllerErrors() {}

    public static Optional<NotController> from(AlterPartitionResponse response) {
        return ifPresent(response.hasNotController(), response.getNotController());
    }

    public static Optional<NotController> from(AllocateProducerIdsResponse response) {
        return ifPresent(response.hasNotController(), response.getNotController());
    }

    public static Optional<NotController> from(AlterTieringResponse response) {
        return ifPresent(response.hasNotController(), response.getNotController());
    }

    public static Optional<NotController> from(ForwardResponse response) {
        return ifPresent(response.hasNotController(), response.getNotController());
    }

    public static Optional<NotController> from(SessionResponse response) {
        return ifPresent(response.hasNotController(), response.getNotController());
    }

    public static Optional<NotController> from(MetadataUpdate response) {
        return ifPresent(response.hasNotController(), response.getNotController());
    }

    private static Optional<NotController> ifPresent(boolean present, NotController error) {
        return present ? Optional.of(error) : Optional.empty();
    }
}
