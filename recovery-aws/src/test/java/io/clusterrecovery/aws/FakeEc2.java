package io.clusterrecovery.aws;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesRequest;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesResponse;
import software.amazon.awssdk.services.ec2.model.Ec2Exception;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.Reservation;

/** EC2 for what the simulator never shows: several pages, missing permissions. */
final class FakeEc2 implements Ec2Client {
  private final Deque<List<Instance>> pages = new ArrayDeque<>();
  private final List<String> tokens = new ArrayList<>();

  /**
   * Adds a page of the next answer; the token of each is its number. A search after the last page
   * is denied.
   */
  FakeEc2 page(Instance... instances) {
    pages.add(List.of(instances));
    return this;
  }

  /** The tokens of the requests so far; empty for a first page. */
  List<String> tokens() {
    return tokens;
  }

  static Instance running(String id, String address) {
    return Instance.builder()
        .instanceId(id)
        .privateIpAddress(address)
        .state(s -> s.name(InstanceStateName.RUNNING))
        .build();
  }

  @Override
  public DescribeInstancesResponse describeInstances(DescribeInstancesRequest asked) {
    tokens.add(asked.nextToken() == null ? "" : asked.nextToken());
    if (pages.isEmpty()) {
      throw denial();
    }
    List<Instance> page = pages.remove();
    return DescribeInstancesResponse.builder()
        .reservations(Reservation.builder().instances(page).build())
        .nextToken(pages.isEmpty() ? null : "page " + tokens.size())
        .build();
  }

  private static RuntimeException denial() {
    return Ec2Exception.builder()
        .statusCode(403)
        .awsErrorDetails(AwsErrorDetails.builder().errorCode("UnauthorizedOperation").build())
        .build();
  }

  @Override
  public String serviceName() {
    return "ec2";
  }

  @Override
  public void close() {}
}
