package io.clusterrecovery.aws.internal.instances;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.aws.internal.calls.AwsTestimony;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.Ec2Client;

/**
 * The instances of hosts.
 *
 * @param ids the ids that the caller gave, by the host's name
 */
public record Instances(Supplier<Ec2Client> ec2, Map<String, String> ids) {

  public Testimony testimony(RunContext run, Master host, Optional<Master> survivor) {
    InstanceObserver observer = new InstanceObserver(ec2.get(), run);
    return AwsTestimony.orReason(InstanceRules.SOURCE, () -> testimony(observer, host, survivor));
  }

  /** Searches by address only if the id proves nothing: a search fails while a zone is down. */
  private Testimony testimony(InstanceObserver observer, Master host, Optional<Master> survivor) {
    @Nullable String id = ids.get(host.name());
    Optional<InstanceSeen> given =
        id == null ? Optional.empty() : observer.withId(id).stream().findFirst();
    InstanceRules rules = new InstanceRules(host, Optional.ofNullable(id), given);
    return rules.byId().orElseGet(() -> byAddress(observer, rules, survivor));
  }

  private Testimony byAddress(
      InstanceObserver observer, InstanceRules rules, Optional<Master> survivor) {
    List<InstanceSeen> found =
        observer.withAddress(MasterIdentity.normalize(rules.host().address()));
    try {
      return rules.byAddress(found, survivor.map(master -> vpcs(observer, master)));
    } catch (RecoveryException e) {
      // A failed search for the survivor must not hide that the lost host's address is in use.
      if (e.code() == Code.INTERRUPTED || found.stream().noneMatch(InstanceSeen::isOn)) {
        throw e;
      }
      return rules.byAddress(found, Optional.of(Set.of()));
    }
  }

  private Set<String> vpcs(InstanceObserver observer, Master survivor) {
    return find(observer, survivor).stream()
        .filter(seen ->
            seen.isOn() && seen.addresses().contains(MasterIdentity.normalize(survivor.address())))
        .map(InstanceSeen::vpc)
        .collect(Collectors.toSet());
  }

  /** The ids that the host may have as a target of a load balancer. */
  public List<String> idsOf(RunContext run, Master host) {
    @Nullable String given = ids.get(host.name());
    return given == null
        ? find(new InstanceObserver(ec2.get(), run), host).stream().map(InstanceSeen::id).toList()
        : List.of(given);
  }

  /** {@return the ids of the instances with that address in that VPC} */
  public List<String> idsAt(RunContext run, String address, String vpc) {
    return new InstanceObserver(ec2.get(), run)
        .withAddress(address).stream()
            .filter(seen -> seen.vpc().equals(vpc))
            .map(InstanceSeen::id)
            .toList();
  }

  private List<InstanceSeen> find(InstanceObserver observer, Master host) {
    @Nullable String given = ids.get(host.name());
    return given == null
        ? observer.withAddress(MasterIdentity.normalize(host.address()))
        : observer.withId(given);
  }
}
