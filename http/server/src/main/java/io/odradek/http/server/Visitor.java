package io.odradek.http.server;

import io.odradek.common.http.AccessControl;
import io.odradek.common.http.Caller;
import io.odradek.common.http.Permission;
import io.odradek.common.http.RequestSummary;
import java.time.Duration;

/** The anonymous caller of a page. It has no permissions here: the console uses the Kafka client of the signed-in user. */
enum Visitor implements Caller, AccessControl {
    INSTANCE;

    @Override
    public String principal() {
        return "User:ANONYMOUS";
    }

    @Override
    public boolean authorize(Caller caller, Permission permission, String route) {
        return false;
    }

    @Override
    public boolean isVisible(Caller caller, Permission permission) {
        return false;
    }

    @Override
    public Duration throttleTime(Caller caller) {
        return Duration.ZERO;
    }

    @Override
    public void completed(Caller caller, RequestSummary request) {}
}
