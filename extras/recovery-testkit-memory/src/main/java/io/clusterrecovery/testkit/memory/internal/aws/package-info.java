/** Route 53 and a load balancer in memory, behind the AWS SDK's own interfaces. */
@NullMarked
package io.clusterrecovery.testkit.memory.internal.aws;

import org.jspecify.annotations.NullMarked;
