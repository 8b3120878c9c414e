package io.odradek.broker.tier;

import io.odradek.controller.image.RemoteLogHead;

/** A head, and the offset of the first metadata image in which a replica saw it. */
record SeenHead(RemoteLogHead head, long metadataOffset) {}
