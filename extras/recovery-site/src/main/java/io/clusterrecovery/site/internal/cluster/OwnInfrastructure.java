package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.Witness;
import io.clusterrecovery.aws.AwsClients;
import io.kubernetes.client.openapi.ApiClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.route53.Route53Client;

/**
 * The clients and services that a caller has given to a description, and closes. Each takes the
 * place of what the site file would open.
 *
 * @param aws all of AWS's services, with EC2
 * @param zone in place of the site file's
 * @param targetGroups likewise, unless there is none
 */
public record OwnInfrastructure(
    Optional<AwsClients> aws,
    Optional<Route53Client> route53,
    Optional<ElasticLoadBalancingV2Client> loadBalancing,
    Optional<String> zone,
    List<String> targetGroups,
    Optional<ApiClient> kubernetes,
    Optional<DnsRecords> dns,
    Optional<TargetPool> balancer,
    List<Witness> witnesses) {

  /** {@return whether the caller's DNS service cannot find its records by their addresses} */
  boolean needsRecordNames() {
    try {
      dns.ifPresent(service -> service.replacing(Map.of(), List.of()));
      return false;
    } catch (IllegalStateException asItsContractSays) {
      return true;
    }
  }

  @Override
  public String toString() {
    return "the caller's own clients";
  }
}
