/**
 * {@code bin/drill --outage}: breaks a lab, runs {@code recover diagnose}, types what it prints,
 * and checks the result by etcdctl and kubectl.
 */
@NullMarked
package io.clusterrecovery.drill.outages;

import org.jspecify.annotations.NullMarked;
