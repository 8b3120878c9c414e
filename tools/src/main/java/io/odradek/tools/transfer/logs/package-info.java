/** One partition's files on their way between Apache Kafka and Odradek. Knows nothing of other nodes, and never writes to the original. */
@NullMarked
package io.odradek.tools.transfer.logs;

import org.jspecify.annotations.NullMarked;
