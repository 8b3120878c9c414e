/** The object store on Azure Blob Storage. It runs in a class loader of its own, with Microsoft's SDK. */
@NullMarked
package io.odradek.log.azure;

import org.jspecify.annotations.NullMarked;
