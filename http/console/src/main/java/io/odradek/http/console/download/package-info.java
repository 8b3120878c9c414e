/**
 * Downloads of a whole key or value. The bytes stream from the leader's fetch response to the browser, so memory use
 * does not depend on the size of the record or of its batch. Begin with {@link RecordDownload}.
 */
@NullMarked
package io.odradek.http.console.download;

import org.jspecify.annotations.NullMarked;
