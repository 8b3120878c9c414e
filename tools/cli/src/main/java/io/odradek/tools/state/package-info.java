/**
 * The cluster model that the balancer, the diagnosis, the rolling restart and the mirror commands share: immutable
 * views of partitions, log directories, configs and the controller quorum, each built from an admin client result.
 * {@code ClusterReader} fetches them with blocking calls. Tools that need a different failure handling send their own
 * requests and build the same views.
 */
@NullMarked
package io.odradek.tools.state;

import org.jspecify.annotations.NullMarked;
