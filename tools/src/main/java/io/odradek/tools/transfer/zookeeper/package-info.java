/** The metadata of a cluster that kept it in ZooKeeper: from what Apache's tools printed, and from the logs themselves. */
@NullMarked
package io.odradek.tools.transfer.zookeeper;

import org.jspecify.annotations.NullMarked;
