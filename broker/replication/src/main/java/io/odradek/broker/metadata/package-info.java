/**
 * The broker's side of the control plane: its session with the active controller, its copy of the cluster metadata, and
 * the transport that both use ({@link io.odradek.broker.metadata.ControlTransport}). Makes no decisions about
 * partitions.
 */
@NullMarked
package io.odradek.broker.metadata;

import org.jspecify.annotations.NullMarked;
