package io.odradek.common.http;

/** Tells the REST proxy how to connect to the brokers on behalf of a caller. */
public interface ClientIdentities {
    /** Does not block. Call it for every request, because it also passes on a caller's refreshed bearer token. */
    ClientIdentity of(Caller caller);
}
