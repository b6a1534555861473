/**
 * Turns etcd's values into manifests. {@code Extraction} takes each key through {@code Selection},
 * {@code EncryptionKeys}, {@code StoredObject}, {@code OmissionRules}, {@code Owners} and {@code
 * Draft} into the {@code OutputFiles}.
 *
 * <p>{@link OpenShiftRules} and {@code kinds.txt} describe OpenShift's kinds.
 */
@NullMarked
package io.clusterrecovery.backup.internal.extract;

import org.jspecify.annotations.NullMarked;
