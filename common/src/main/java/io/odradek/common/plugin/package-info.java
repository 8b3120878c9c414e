/** The class loader of plug-ins. It is here because both nodes and commands load config providers. */
@NullMarked
package io.odradek.common.plugin;

import org.jspecify.annotations.NullMarked;
