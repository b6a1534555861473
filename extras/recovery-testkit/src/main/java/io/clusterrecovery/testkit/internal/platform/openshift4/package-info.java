/**
 * Labs that are set up as OpenShift 4.12 and later have it.
 *
 * <p>What is public here is so for the other packages of this module; it may change in any release.
 */
@NullMarked
package io.clusterrecovery.testkit.internal.platform.openshift4;

import org.jspecify.annotations.NullMarked;
