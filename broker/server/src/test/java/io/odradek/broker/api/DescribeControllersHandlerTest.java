package io.odradek.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.wire.message.DescribeClusterRequest;
import io.odradek.wire.message.DescribeClusterResponse;
import io.odradek.wire.message.DescribeClusterResponse.DescribeClusterBroker;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class DescribeControllersHandlerTest {
    private static final List<DescribeClusterBroker> NODES = List.of(
            DescribeClusterBroker.builder().brokerId(1).host("h").port(1).build());

    private int activeId = -1;
    private final HandlerCall call = HandlerCall.of(
            new DescribeControllersHandler(
                    "cluster",
                    () -> CompletableFuture.completedFuture(
                            new DescribeControllersHandler.Controllers(activeId, NODES))),
            2,
            DescribeClusterRequest.builder().endpointType((byte) 2).build());

    @Test
    void theResponseWaitsForAnElection() {
        call.connection.advanceMs(1_000);
        assertEquals(List.of(), reportedControllers());
        activeId = 1;
        call.connection.advanceMs(100);
        assertEquals(List.of(1), reportedControllers());
    }

    @Test
    void withoutAQuorumItReportsNoActiveController() {
        call.connection.advanceMs(2_100);
        assertEquals(List.of(-1), reportedControllers());
    }

    private List<Integer> reportedControllers() {
        return call.replies.stream()
                .map(reply -> ((DescribeClusterResponse) reply).controllerId())
                .toList();
    }
}
