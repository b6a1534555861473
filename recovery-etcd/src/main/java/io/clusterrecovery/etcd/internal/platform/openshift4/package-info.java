/** etcd as OpenShift 4.12 and later run it, by the scripts of etcd's operator. */
@NullMarked
package io.clusterrecovery.etcd.internal.platform.openshift4;

import org.jspecify.annotations.NullMarked;
