/**
 * The web console's message browser: reads and produces records within fixed memory and time limits, whatever a topic
 * contains. A search is a series of bounded steps, each of which returns where to continue. Read
 * {@link MessageBrowser}, then {@link RecordSearch} and {@link SearchRangeReader}.
 */
@NullMarked
package io.odradek.http.console.messages;

import org.jspecify.annotations.NullMarked;
