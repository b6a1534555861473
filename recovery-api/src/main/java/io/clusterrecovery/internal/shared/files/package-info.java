/** Files on this machine: resources, digests, encodings, private folders and JSON. */
@NullMarked
package io.clusterrecovery.internal.shared.files;

import org.jspecify.annotations.NullMarked;
