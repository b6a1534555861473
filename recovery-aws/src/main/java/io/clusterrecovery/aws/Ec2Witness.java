package io.clusterrecovery.aws;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.Witness;
import io.clusterrecovery.aws.internal.balancer.TargetSettingChecks;
import io.clusterrecovery.aws.internal.calls.AwsTestimony;
import io.clusterrecovery.aws.internal.instances.Instances;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.Ec2Client;

/**
 * Says whether a host is on, by the state of its EC2 instance.
 *
 * <table>
 *   <caption>What the states mean</caption>
 *   <tr><th>instance</th><th>testimony</th></tr>
 *   <tr><td>terminated</td><td>{@link Testimony.State#GONE}</td></tr>
 *   <tr><td>stopped</td><td>{@link Testimony.State#OFF}</td></tr>
 *   <tr><td>pending or running, whatever its status checks say</td>
 *       <td>{@link Testimony.State#ON}</td></tr>
 *   <tr><td>anything else</td><td>{@link Testimony.State#UNKNOWN}, with the reason</td></tr>
 * </table>
 *
 * <p>Finds the instance by the host's address, in the region and account of the client. Addresses
 * are unique only within a VPC. So a stopped instance counts only in the VPC of the survivor's
 * running instance, or if you gave its id. Each testimony names the instance and its VPC. Give the
 * instance's id with {@link #instance} in these cases:
 *
 * <ul>
 *   <li>The instance is terminated, because it has no address any more. It counts if its tag {@code
 *       Name} is the host's name, or if no other instance in the survivor's VPC has the host's
 *       address. EC2 forgets it after about an hour; from then on, this witness does not know.
 *   <li>Instances with the survivor's address run in several VPCs, or the masters are in different
 *       VPCs.
 *   <li>An availability zone is down. EC2 then looks for no addresses, but still knows the ids of
 *       instances in other zones.
 * </ul>
 *
 * <p>Needs the library {@code software.amazon.awssdk:ec2}, which this module does not bring along.
 * Immutable and thread-safe. Changes nothing. If EC2 does not answer or refuses the request, the
 * testimony is {@code UNKNOWN} and says why.
 */
public final class Ec2Witness implements Witness {
  private final Instances instances;

  private Ec2Witness(Instances instances) {
    this.instances = instances;
  }

  /**
   * {@return a witness that asks EC2}
   *
   * @param ec2 a client for the region and account of the masters; the caller closes it
   */
  public static Ec2Witness of(Ec2Client ec2) {
    requireNonNull(ec2, "ec2");
    return new Ec2Witness(new Instances(() -> ec2, Map.of()));
  }

  /**
   * {@return a witness that asks EC2 with the settings of these clients}
   *
   * @param aws the caller closes them
   */
  public static Ec2Witness from(AwsClients aws) {
    requireNonNull(aws, "aws");
    return new Ec2Witness(
        new Instances(() -> aws.client(Ec2Client.class, Ec2Client::builder), Map.of()));
  }

  /**
   * {@return the same witness, which knows the instance of one more host} An instance with other
   * addresses than the host does not count: the id may be a wrong one. The host may be the
   * survivor.
   *
   * @param host the host's name, as in {@link Master#name()}: usually that of its etcd member
   * @param id the instance id, such as {@code i-0123456789abcdef0}
   * @throws IllegalArgumentException if this is not an instance id, or if the host already has one
   */
  public Ec2Witness instance(String host, String id) {
    requireNonNull(host, "host");
    Map<String, String> ids = new HashMap<>(instances.ids());
    String before = ids.put(host, TargetSettingChecks.instances("instance", id).get(0));
    if (before != null) {
      throw new IllegalArgumentException(
          "the instance of %s was already given: %s".formatted(host, before));
    }
    return new Ec2Witness(new Instances(instances.ec2(), Map.copyOf(ids)));
  }

  /** {@inheritDoc} Without the survivor, only an instance whose id was given can be off. */
  @Override
  public Testimony of(Master host) {
    return instances.testimony(AwsTestimony.run(), host, Optional.empty());
  }

  @Override
  public Testimony of(Master host, Master survivor) {
    return instances.testimony(AwsTestimony.run(), host, Optional.of(survivor));
  }

  List<String> instancesOf(RunContext run, Master host) {
    return instances.idsOf(run, host);
  }

  List<String> instancesAt(RunContext run, String address, String vpc) {
    return instances.idsAt(run, address, vpc);
  }

  @Override
  public String toString() {
    return "Ec2Witness" + instances.ids();
  }
}
