/**
 * What a node checks and opens before it has a role: its directories, disk and object store. Each refusal is
 * a {@link StartupException} whose message names the remedy. Begin with {@link NodeDirectories}.
 */
@NullMarked
package io.odradek.broker.app.startup;

import org.jspecify.annotations.NullMarked;
