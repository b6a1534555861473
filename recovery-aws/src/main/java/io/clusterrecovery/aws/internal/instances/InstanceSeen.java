package io.clusterrecovery.aws.internal.instances;

import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceIpv6Address;
import software.amazon.awssdk.services.ec2.model.InstanceNetworkInterface;
import software.amazon.awssdk.services.ec2.model.InstanceState;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * One instance as EC2 describes it.
 *
 * @param name its tag {@code Name}; empty if it has none
 * @param vpc the id of its VPC; empty once it is terminated
 * @param addresses all of them, private and public; none once it is terminated
 */
public record InstanceSeen(
    String id, String name, String vpc, InstanceStateName state, Set<String> addresses) {
  static InstanceSeen of(Instance seen) {
    return new InstanceSeen(
        seen.instanceId(),
        seen.tags().stream()
            .filter(tag -> "Name".equals(tag.key()))
            .map(Tag::value)
            .collect(Collectors.joining())
            .strip(),
        Optional.ofNullable(seen.vpcId()).orElse(""),
        Optional.ofNullable(seen.state())
            .map(InstanceState::name)
            .orElse(InstanceStateName.UNKNOWN_TO_SDK_VERSION),
        Stream.concat(
                Stream.of(seen.privateIpAddress(), seen.publicIpAddress()),
                seen.networkInterfaces().stream().flatMap(InstanceSeen::addresses))
            .filter(address -> address != null)
            .map(MasterIdentity::normalize)
            .collect(Collectors.toUnmodifiableSet()));
  }

  private static Stream<String> addresses(InstanceNetworkInterface of) {
    return Stream.concat(
        of.ipv6Addresses().stream().map(InstanceIpv6Address::ipv6Address),
        of.privateIpAddresses().stream()
            .flatMap(one ->
                one.association() == null
                    ? Stream.of(one.privateIpAddress())
                    : Stream.of(one.privateIpAddress(), one.association().publicIp())));
  }

  boolean isOn() {
    return state == InstanceStateName.RUNNING || state == InstanceStateName.PENDING;
  }

  @Override
  public String toString() {
    String place =
        Stream.of(name, vpc).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    return "instance " + id + (place.isEmpty() ? "" : " (" + place + ")");
  }
}
