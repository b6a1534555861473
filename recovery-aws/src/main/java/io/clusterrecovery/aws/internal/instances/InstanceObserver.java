package io.clusterrecovery.aws.internal.instances;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import io.clusterrecovery.aws.internal.calls.AwsFailures;
import io.clusterrecovery.aws.internal.calls.AwsTestimony;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesResponse;
import software.amazon.awssdk.services.ec2.model.Filter;

/** Reads instances; never judges. */
final class InstanceObserver {
  private static final int PAGE = 1000;

  private final Ec2Client ec2;
  private final AwsCalls calls;

  InstanceObserver(Ec2Client ec2, RunContext run) {
    this.ec2 = ec2;
    this.calls = AwsCalls.ofInstances(run, AwsTestimony.CALL_LIMIT, ec2);
  }

  /**
   * The instance with that id, or none. Names the id itself instead of a filter: while an
   * availability zone is down, EC2 answers only requests that name instances of other zones (EC2
   * API Reference, DescribeInstances).
   */
  List<InstanceSeen> withId(String id) {
    try {
      return seen(
          calls.repeatable(
              "reading instance " + id,
              limit -> ec2.describeInstances(r -> r.instanceIds(id).overrideConfiguration(limit))));
    } catch (RecoveryException e) {
      if (e.getCause() instanceof AwsServiceException answer && isAbsent(answer)) {
        return List.of();
      }
      throw e;
    }
  }

  private static boolean isAbsent(AwsServiceException answer) {
    return AwsFailures.errorCode(answer).equals("InvalidInstanceID.NotFound");
  }

  /**
   * Every instance with that address, on whichever of its network interfaces: the filter {@code
   * private-ip-address} knows only the first address (EC2 API Reference, DescribeInstances).
   */
  List<InstanceSeen> withAddress(String address) {
    Filter filter =
        Filter.builder()
            .name(
                address.contains(":")
                    ? "network-interface.ipv6-addresses.ipv6-address"
                    : "network-interface.addresses.private-ip-address")
            .values(address)
            .build();
    List<InstanceSeen> all = new ArrayList<>();
    @Nullable String next = null;
    do {
      DescribeInstancesResponse page = page(filter, next);
      all.addAll(seen(page));
      next = page.nextToken();
    } while (next != null && !next.isEmpty());
    return all;
  }

  private DescribeInstancesResponse page(Filter filter, @Nullable String token) {
    return calls.repeatable(
        "reading the instance with address " + filter.values().get(0),
        limit ->
            ec2.describeInstances(r ->
                r.filters(filter).maxResults(PAGE).nextToken(token).overrideConfiguration(limit)));
  }

  private static List<InstanceSeen> seen(DescribeInstancesResponse page) {
    return page.reservations().stream()
        .flatMap(reservation -> reservation.instances().stream())
        .map(InstanceSeen::of)
        .toList();
  }
}
