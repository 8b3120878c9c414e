/** Tests of the controller's gRPC server. */
@NullMarked
package io.odradek.controller.server;

import org.jspecify.annotations.NullMarked;
