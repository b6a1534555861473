/** Labs that are set up as OpenShift 4.12 and later have it. */
@NullMarked
package io.clusterrecovery.testkit.internal.platform.openshift4;

import org.jspecify.annotations.NullMarked;
