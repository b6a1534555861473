/**
 * Turns etcd's values into manifests. {@code Extraction} takes each key through {@code Selection},
 * {@code EncryptionKeys}, {@code StoredObject}, {@code OmissionRules} and {@code ServerFields} into
 * the {@code ManifestFile}.
 */
@NullMarked
package io.clusterrecovery.backup.internal.extract;

import org.jspecify.annotations.NullMarked;
