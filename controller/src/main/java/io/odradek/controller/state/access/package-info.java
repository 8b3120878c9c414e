/**
 * The rules for ACLs, SCRAM credentials, client quotas and delegation tokens. Each is one command that validates a
 * request and returns records; {@link CreateAcls} is the simplest.
 */
@NullMarked
package io.odradek.controller.state.access;

import org.jspecify.annotations.NullMarked;
