/**
 * The demo behind {@code deploy/local-cluster}: streams a file through a replicated topic while the leader is killed,
 * and checks that the consumed bytes equal the file. Begin with {@link DemoRunCommand}.
 */
@NullMarked
package io.odradek.tools.demo;

import org.jspecify.annotations.NullMarked;
