/**
 * How a whole recovery differs with kubeadm and with OpenShift: their sections of a site file,
 * their operators, and the ends of their joins.
 *
 * <p>How etcd itself is stopped and restored on a platform is in {@code recovery-etcd}.
 */
@NullMarked
package io.clusterrecovery.site.internal.platform;

import org.jspecify.annotations.NullMarked;
