/**
 * Infrastructure shared by all commands: argument parsing, error messages and exit statuses, properties files, and
 * admin client connections. Depends on no command. A command extends {@link Tool}, and {@link Launcher} runs it.
 */
@NullMarked
package io.odradek.tools.cli;

import org.jspecify.annotations.NullMarked;
