package io.odradek.log.remote;

/** An element of a manifest page: an object, or a reference to a lower page. */
public sealed interface ManifestNode permits ObjectEntry, ManifestRef {

    /** The full key in the store. */
    String key();

    /** Covers all objects of this node. */
    RangeSummary summary();

    /** Covers the oldest object of this node. */
    RangeSummary firstObject();

    /** 0 for an object; a page is higher than all of its elements. */
    int height();
}
