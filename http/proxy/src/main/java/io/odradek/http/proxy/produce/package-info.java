/**
 * The v2 and v3 produce routes. They share producers and one memory budget. Read {@link ProduceApi}, then
 * {@link V2Request} for a whole body, or {@link V3Stream} for a stream of records.
 */
@NullMarked
package io.odradek.http.proxy.produce;

import org.jspecify.annotations.NullMarked;
