/**
 * EC2 instances: found by address or id, and what their state says of a host. The only package that
 * needs the AWS SDK's library for EC2.
 */
@NullMarked
package io.clusterrecovery.aws.internal.instances;

import org.jspecify.annotations.NullMarked;
