package io.odradek.tools.web.access;

/** What a session holds to authenticate its user to the brokers. */
interface UserCredentials {
    String user();
}
