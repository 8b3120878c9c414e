/**
 * The event history that {@code kafka-explain.sh --history} and the console show: its events, the sink that a node
 * reports them to, and the query and response that nodes and tools exchange. Pure. Read {@link HistoryEvent}, then
 * {@link HistoryFormat} and {@link HistoryProtocol}.
 */
@NullMarked
package io.odradek.common.history;

import org.jspecify.annotations.NullMarked;
