package io.odradek.broker.schemas.security;

import io.odradek.broker.authorizer.http.HttpRequester;
import io.odradek.common.http.Caller;
import io.odradek.common.http.Credentials;
import java.util.function.BooleanSupplier;

/**
 * The caller of one request.
 *
 * @param credentials those that were checked
 * @param recheck checks them again
 */
record HttpCaller(HttpRequester requester, Credentials credentials, LoginResult.Accepted login, BooleanSupplier recheck)
        implements Caller {
    @Override
    public String principal() {
        return requester.principal().toString();
    }

    @Override
    public boolean isValid() {
        return recheck.getAsBoolean();
    }
}
