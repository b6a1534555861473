/**
 * etcd as OpenShift 4.12 and later run it, by the scripts of etcd's operator.
 *
 * <p>It shares the order of a restore, the undo and the fence of static pods with the other
 * platforms, but is no {@code EtcdRuntime}: its scripts replace the data and start a pod of their
 * own, and its operator adds members.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.platform.openshift4;

import org.jspecify.annotations.NullMarked;
