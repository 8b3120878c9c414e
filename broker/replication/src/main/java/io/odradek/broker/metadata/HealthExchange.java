package io.odradek.broker.metadata;

import io.odradek.wire.control.HealthReport;
import io.odradek.wire.control.HealthVerdict;
import java.util.Optional;

/**
 * The health report in each heartbeat, and the controller's verdict in each response. Confined to the control event
 * loop.
 */
public interface HealthExchange {
    /** Empty if this broker is exempt from demotion. */
    Optional<HealthReport> report();

    void onVerdict(HealthVerdict verdict);
}
