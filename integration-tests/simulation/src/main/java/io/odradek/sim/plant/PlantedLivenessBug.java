package io.odradek.sim.plant;

import io.odradek.sim.node.BugHooks;
import io.odradek.wire.control.HealthReport;
import io.odradek.wire.control.SessionRequest;

/** Bugs in the detection of gray failures. They lose no data, so only the liveness mode finds them. */
public enum PlantedLivenessBug implements BugHooks {
    /** A broker reports the latency of its disk in seconds instead of milliseconds. */
    FSYNC_IN_SECONDS,
    /** A broker does not report the peers that it cannot reach. */
    UNREACHABLE_NOT_REPORTED;

    @Override
    public Object onMessageToController(int host, Object message) {
        if (!(message instanceof SessionRequest request) || !request.hasHeartbeat()) {
            return message;
        }
        SessionRequest.Builder wrong = request.toBuilder();
        HealthReport.Builder report = wrong.getHeartbeatBuilder().getHealthBuilder();
        switch (this) {
            case FSYNC_IN_SECONDS -> report.setFsyncMs(report.getFsyncMs() / 1000);
            case UNREACHABLE_NOT_REPORTED -> report.clearUnreachableBrokers();
        }
        return wrong.build();
    }
}
