/** How clients list, restore and purge deleted topics with Kafka's admin APIs. Shared by nodes and tools. Pure. */
@NullMarked
package io.odradek.common.undelete;

import org.jspecify.annotations.NullMarked;
